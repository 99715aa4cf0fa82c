package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.testing.DirectApi;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new history may use the same order IDs again. The console shows nothing of the lost one. */
class ReplacedHistoryIT {
  private static final int LOST = 1111;
  private static final int NEXT = 2222;

  @TempDir private Path folder;

  @Test
  void theHistoryOfAKeyHasTheLabelsOfTheNewHistory() {
    assertFollows("key?key=k", (_, _) -> {}, "\"mark\":\"%d\"");
  }

  @Test
  void aPastClusterIsThatOfTheNewHistory() {
    assertFollows(
        "fleet?cluster=default",
        (api, mark) -> {
          api.call("CreateCluster", "{}");
          String _ = api.addInstance("default", "a", mark);
        },
        "\"total\":%d");
  }

  /** Fills two stores alike but for a mark, and replaces the first by the second. */
  private void assertFollows(String request, BiConsumer<DirectApi, Integer> fill, String shown) {
    Members members = Members.onLoopback(Ports.free(2));
    try (EmbeddedStore lost = stopped("lost", members);
        EmbeddedStore next = stopped("next", members)) {
      assertThat(next.addresses()).isEqualTo(lost.addresses());
      next.startReplica(1);
      long order = fill(next, NEXT, fill);
      next.stopReplica(1);
      lost.startReplica(1);
      assertThat(fill(lost, LOST, fill)).isEqualTo(order);
      String past = "/api/" + request + "&at=" + order;
      try (Console console = Console.local(lost.addresses(), 0);
          Visitor visitor = new Visitor(console)) {
        await()
            .untilAsserted(
                () -> assertThat(visitor.get(past).body()).contains(shown.formatted(LOST)));
        String lostId = historyId(visitor);

        lost.stopReplica(1);
        next.startReplica(1);

        // The browser reads a past page again only when this changes.
        await()
            .untilAsserted(
                () -> assertThat(historyId(visitor)).isNotIn(lostId, HistoryId.ANY.toString()));
        await()
            .untilAsserted(
                () -> assertThat(visitor.get(past).body()).contains(shown.formatted(NEXT)));
      }
    }
  }

  private EmbeddedStore stopped(String name, Members members) {
    Path data = folder.resolve(name);
    Formatting.founder(data.resolve("node-1"), UUID.randomUUID(), 1, members, Profile.SMALL);
    EmbeddedStore store = EmbeddedStore.start(data, 1);
    store.stopReplica(1);
    return store;
  }

  private static String historyId(Visitor visitor) {
    return visitor.view("pulse").path("historyId").asString();
  }

  /** Returns the order ID after the filling. A later change of the clusters makes it a past one. */
  private static long fill(EmbeddedStore store, int mark, BiConsumer<DirectApi, Integer> fill) {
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
