package dev.ordinal.testkit.junit;

import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.testkit.SimulatedCluster;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives tests a parameter of type {@link SimulatedCluster} or {@link EmbeddedStore}. Each test gets
 * a new one, which it shares with its constructor and its {@code BeforeEach} and {@code AfterEach}
 * methods. It is closed after the test, and a broken rule of the cluster fails the test.
 *
 * <p>A store that a {@code BeforeAll} method takes is shared by all tests of the class. The nearest
 * annotation decides the settings: on the method, its class, or an enclosing class.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(OrdinalExtension.class)
public @interface OrdinalTest {
  /**
   * The seed of the cluster, and the first of {@link Seeds}. {@code -Dordinal.seed} replaces it.
   */
  long seed() default 1;

  /** The number of the cluster's managers. */
  int managers() default 1;

  /** Whether the cluster runs the schedulers of services, jobs and daemons. */
  boolean shippedSchedulers() default true;

  /** The number of the embedded store's replicas: 1 or 3. */
  int replicas() default 1;
}
