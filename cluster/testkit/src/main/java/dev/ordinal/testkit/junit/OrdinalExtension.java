package dev.ordinal.testkit.junit;

import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.testkit.SimulatedCluster;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Carries out {@link OrdinalTest}. It uses only what JUnit 5.12 and 6 have in common. */
final class OrdinalExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(OrdinalExtension.class);

  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return type == SimulatedCluster.class || type == EmbeddedStore.class;
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == SimulatedCluster.class
        ? cluster(context)
        : store(context);
  }

  private static SimulatedCluster cluster(ExtensionContext context) {
    if (context.getTestMethod().isEmpty()) {
      throw new ParameterResolutionException(
          "each test has its own SimulatedCluster; take it in a test or in a @BeforeEach method");
    }
    if (context.getStore(NAMESPACE).get(SimulatedCluster.class) instanceof SimulatedCluster known) {
      return known;
    }
    OrdinalTest settings = new TestSettings(context).nearest();
    SimulatedCluster cluster =
        SimulatedCluster.builder()
            .seed(SeedRuns.seedOf(context))
            .managers(settings.managers())
            .shippedSchedulers(settings.shippedSchedulers())
            .start();
    context.getStore(NAMESPACE).put(SimulatedCluster.class, cluster);
    return cluster;
  }

  /** A test that wants other replicas than the shared store has gets a store of its own. */
  private static EmbeddedStore store(ExtensionContext context) {
    int replicas = new TestSettings(context).nearest().replicas();
    if (context.getStore(NAMESPACE).get(EmbeddedStore.class) instanceof EmbeddedStore known
        && known.addresses().size() == replicas) {
      return known;
    }
    EmbeddedStore store = EmbeddedStore.start(replicas);
    context.getStore(NAMESPACE).put(EmbeddedStore.class, store);
    return store;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    ExtensionContext.Store own = context.getStore(NAMESPACE);
    try (var _ = own.remove(EmbeddedStore.class, EmbeddedStore.class);
        SimulatedCluster cluster = own.remove(SimulatedCluster.class, SimulatedCluster.class)) {
      if (cluster != null) {
        context.getExecutionException().ifPresent(e -> e.addSuppressed(new Seed(cluster.seed())));
      }
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (context.getStore(NAMESPACE).remove(EmbeddedStore.class) instanceof EmbeddedStore shared) {
      shared.close();
    }
  }

  /** Adds the seed to a failure, which keeps its type and its message. */
  private static final class Seed extends RuntimeException {
    Seed(long seed) {
      super("repeat this test with -D" + TestSettings.SEED + "=" + seed, null, false, false);
    }
  }
}
