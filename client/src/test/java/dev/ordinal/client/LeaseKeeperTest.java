package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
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

  @Test
  void aDeniedLeaseIsLostAlone() {
    try (ScriptedStore store = new ScriptedStore(new ModelJournal());
        OrdinalClient client = OrdinalClient.connect(List.of(store.address()))) {
      List<Lease> leases =
          Stream.generate(() -> client.lease(Duration.ofSeconds(9))).limit(8).toList();
      Lease foreign = leases.get(3);
      Status denied = Status.PERMISSION_DENIED.withDescription("not its own");
      store
          .leases()
          .judgeBy(request -> request.getLeasesList().contains(foreign.id()) ? denied : Status.OK);
      assertThat(foreign.lost().join()).contains("cannot be kept alive: not its own");
      assertThat(leases).filteredOn(lease -> !lease.isHeld()).containsExactly(foreign);
    }
  }

  /** The pauses between nine attempts add up to more than a denial may last. */
  @Test
  void aLeaseOutlastsATokenThatIsRefusedForAWhile() {
    try (ScriptedStore store = new ScriptedStore(new ModelJournal());
        OrdinalClient client = OrdinalClient.connect(List.of(store.address()))) {
      AtomicInteger asked = new AtomicInteger();
      store
          .leases()
          .judgeBy(request -> asked.incrementAndGet() <= 9 ? Status.UNAUTHENTICATED : Status.OK);
      Lease lease = client.lease(Duration.ofSeconds(15));
      await().until(() -> asked.get() > 9 || !lease.isHeld());
      assertThat(lease.isHeld()).isTrue();
    }
  }
}
