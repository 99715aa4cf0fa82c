package dev.ordinal.client;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseKeeperTest {
  /** It would be left before each answer, and the lease be lost on this side. */
  @Test
  void aStoreThatIsSlowToAnswerIsNotLeftForAShortReadTimeout() {
    ClientLoop loop = new ClientLoop();
    try (ScriptedStore store = new ScriptedStore(new ModelJournal())) {
      store.leases().answerAfter(Duration.ofMillis(600));
      ClientSettings hurried =
          OrdinalClient.builder(List.of(store.address()))
              .readTimeout(Duration.ofMillis(300))
              .settings();
      Replicas replicas = new Replicas(loop, hurried, 0);
      LeaseKeeper keeper =
          new LeaseKeeper(loop, replicas, new Calls(loop, replicas, Duration.ofSeconds(30)));
      Lease lease = keeper.grant(Duration.ofSeconds(9), true);
      await().until(() -> store.leases().repeatedSigns() > 0);
      lease.close();
      loop.run(replicas::closeWithLoop);
    } finally {
      loop.close();
    }
  }
}
