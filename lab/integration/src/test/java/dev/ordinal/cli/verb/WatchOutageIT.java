package dev.ordinal.cli.verb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.cli.OrdinalMain;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WatchOutageIT {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @TempDir private Path folder;

  @Test
  void watchReportsALostMajorityAndResumesWhenItIsBack() {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    try (EmbeddedStore store = EmbeddedStore.start(folder, 3)) {
      put(store, "before");
      String addresses = "--addresses=" + String.join(",", store.addresses());
      CompletableFuture<Integer> watch =
          CompletableFuture.supplyAsync(
              () ->
                  OrdinalMain.commandLine()
                      .setOut(new PrintWriter(out, true))
                      .setErr(new PrintWriter(err, true))
                      .execute("watch", "--after=0", "--count=2", "--timeout=3", addresses),
              Thread::startVirtualThread);
      await().atMost(PATIENCE).until(() -> out.toString().contains("before = 1"));

      List.of(2, 3).forEach(store::stopReplica);
      await()
          .atMost(PATIENCE)
          .until(() -> err.toString().contains("no replica has served the subscription"));

      store.startReplica(2);
      put(store, "after");
      assertThat(watch.join()).isZero();
      assertThat(out.toString()).containsSubsequence("before = 1", "after = 1").hasLineCount(2);
    }
  }

  private static void put(EmbeddedStore store, String key) {
    var _ =
        store
            .client()
            .commit(Transaction.blind().put(Key.of(key), Value.of("1")).build())
            .orThrow();
  }
}
