package dev.ordinal.testkit.junit;

import dev.ordinal.testkit.SimulatedCluster;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs a test once for each of several seeds, with a new {@link SimulatedCluster} each time. Use it
 * in place of {@code Test}. {@code -Dordinal.seed=N} runs only that seed, and {@code
 * -Dordinal.seeds=N} changes their number.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@TestTemplate
@ExtendWith({OrdinalExtension.class, SeedRuns.class})
public @interface Seeds {
  /** The number of seeds. They count up from {@link OrdinalTest#seed}. */
  int value();
}
