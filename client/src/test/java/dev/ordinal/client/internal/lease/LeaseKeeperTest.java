package dev.ordinal.client.internal.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.Internals;
import dev.ordinal.client.Lease;
import dev.ordinal.client.ModelJournal;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ScriptedStore;
import dev.ordinal.client.SkippingTransport;
import dev.ordinal.client.internal.call.Calls;
import dev.ordinal.client.internal.call.ClientSettings;
import dev.ordinal.client.internal.call.Replicas;
import dev.ordinal.client.internal.loop.ClientLoop;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaseKeeperTest {
  private static final Duration TTL = Duration.ofMinutes(1);

  /** A keep-alive is due after half a second, but no pause of the machine ends a lease. */
  private static final int KEEP_ALIVES_PER_TTL = 120;

  private final ScriptedStore store = new ScriptedStore(new ModelJournal());
  private final SkippingTransport time = new SkippingTransport();
  private final ClientLoop loop = new ClientLoop(time);
  private final ClientSettings hurried =
      Internals.settings(
          OrdinalClient.builder(List.of(store.address())).readTimeout(Duration.ofMillis(300)));
  private final Replicas replicas = new Replicas(loop, hurried, 0);
  private final LeaseKeeper keeper =
      new LeaseKeeper(
          loop, replicas, new Calls(loop, replicas, Duration.ofSeconds(30)), KEEP_ALIVES_PER_TTL);

  @AfterEach
  void stop() {
    loop.run(keeper::close);
    loop.run(replicas::closeWithLoop);
    loop.close();
    store.close();
  }

  /** It would be left before each answer, and the lease be lost on this side. */
  @Test
  void aStoreThatIsSlowToAnswerIsNotLeftForAShortReadTimeout() {
    store.leases().answerAfter(Duration.ofMillis(600));
    Lease lease = keeper.grant(TTL, true);
    await().until(() -> store.leases().repeatedSigns() > 0);
    lease.close();
  }

  @Test
  void leasesThatBeganApartComeToShareTheirKeepAlives() {
    AtomicInteger most = new AtomicInteger();
    store
        .leases()
        .judgeBy(request -> {
          most.accumulateAndGet(request.getLeasesCount(), Math::max);
          return Status.OK;
        });
    Lease first = keeper.grant(TTL, true);
    time.skip(Duration.ofMillis(200));
    Lease second = keeper.grant(TTL, true);

    await().until(() -> most.get() == 2);

    assertThat(List.of(first, second)).allMatch(Lease::isHeld);
  }

  @Test
  void aDeniedLeaseIsLostAlone() {
    List<Lease> leases = Stream.generate(() -> keeper.grant(TTL, true)).limit(8).toList();
    Lease foreign = leases.get(3);
    Status denied = Status.PERMISSION_DENIED.withDescription("not its own");
    store
        .leases()
        .judgeBy(request -> request.getLeasesList().contains(foreign.id()) ? denied : Status.OK);
    assertThat(foreign.lost().join()).contains("cannot be kept alive: not its own");
    assertThat(leases).filteredOn(lease -> !lease.isHeld()).containsExactly(foreign);
  }

  /** Three refusals of a second each take longer than a denial may last. */
  @Test
  void aLeaseOutlastsATokenThatIsRefusedForAWhile() {
    AtomicInteger asked = new AtomicInteger();
    store
        .leases()
        .judgeBy(request -> {
          time.skip(Duration.ofSeconds(1));
          return asked.incrementAndGet() <= 3 ? Status.UNAUTHENTICATED : Status.OK;
        });
    Lease lease = keeper.grant(TTL, true);
    await().until(() -> asked.get() > 3 || !lease.isHeld());
    assertThat(lease.isHeld()).isTrue();
  }
}
