package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.testing.DirectApi;
import dev.ordinal.scheduler.cluster.NodePool;
import dev.ordinal.scheduler.cluster.NodeShape;
import dev.ordinal.scheduler.stored.ClusterRegistration;
import dev.ordinal.server.testing.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restored store uses the same order IDs for other states, and the console shows only those. */
class RestoredStoreTest {
  private static final int LOST = 1111;
  private static final int RESTORED = 2222;

  @TempDir private Path folder;

  @Test
  void theHistoryOfAKeyHasTheLabelsOfTheRestoredStore() {
    assertFollows("key?key=k", (_, _) -> {}, "\"mark\":\"%d\"");
  }

  @Test
  void aPastClusterIsThatOfTheRestoredStore() {
    assertFollows(
        "fleet?cluster=default",
        (api, mark) -> {
          api.call("CreateCluster", "{}");
          String _ = api.addInstance("default", "a", mark);
        },
        "\"total\":%d");
  }

  @Test
  void thePastNodesOfTheDemoAreThoseOfTheRestoredStore() {
    assertFollows(
        "fleet?",
        (api, mark) ->
            ClusterRegistration.register(
                api.client(), NodePool.of("n", List.of(new NodeShape(mark, mark, 0, "")))),
        "\"total\":%d");
  }

  /** Fills two stores alike but for a mark, and replaces the first by the second. */
  private void assertFollows(String request, BiConsumer<DirectApi, Integer> fill, String shown) {
    try (TestCluster lost = TestCluster.start(folder.resolve("lost"), 1);
        TestCluster restored = TestCluster.start(folder.resolve("restored"), 1)) {
      long order = fill(lost, LOST, fill);
      assertThat(fill(restored, RESTORED, fill)).isEqualTo(order);
      String past = "/api/" + request + "&at=" + order;
      restored.stop(1);
      List<String> both = List.of(lost.addresses().getFirst(), restored.addresses().getFirst());
      try (Console console = Console.local(both, 0);
          Visitor visitor = new Visitor(console)) {
        await()
            .untilAsserted(
                () -> assertThat(visitor.get(past).body()).contains(shown.formatted(LOST)));

        lost.stop(1);
        restored.start(1);

        await()
            .untilAsserted(
                () -> assertThat(visitor.get(past).body()).contains(shown.formatted(RESTORED)));
      }
    }
  }

  /** Returns the order ID after the filling. A later change of the clusters makes it a past one. */
  private static long fill(TestCluster store, int mark, BiConsumer<DirectApi, Integer> fill) {
    try (DirectApi api = new DirectApi(store.addresses())) {
      fill.accept(api, mark);
      Transaction marked =
          Transaction.blind().put(Key.of("k"), Value.of("v")).label("mark", "" + mark).build();
      long order = api.client().commit(marked).orThrow().order().value();
      api.define("later", 8);
      return order;
    }
  }
}
