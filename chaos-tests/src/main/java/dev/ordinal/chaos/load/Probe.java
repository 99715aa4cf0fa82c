package dev.ordinal.chaos.load;

import dev.ordinal.client.Lease;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.admin.MemberList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A light client, which no neighbour may harm. It commits a put every 20 ms, holds a lease of 10 s,
 * and subscribes at every voter.
 */
public final class Probe implements AutoCloseable {
  /** The beginning of each harm of this kind. */
  public static final String ENDED_STREAM = "ENDED_STREAM: ";

  private static final long PERIOD_MILLIS = 20;
  private static final Duration TTL = Duration.ofSeconds(10);

  private final Receipts receipts = new Receipts();
  private final Queue<Outcome> failures = new ConcurrentLinkedQueue<>();
  private final PinnedStreams streams = new PinnedStreams();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final OrdinalClient client;
  private final Lease lease;

  /** Starts on a healthy store. A put fails if it takes longer than {@code timeout}. */
  public Probe(List<String> addresses, Duration timeout) {
    client = OrdinalClient.builder(addresses).name("probe").commitTimeout(timeout).build();
    try {
      client.admin().membership().list().members().stream()
          .filter(member -> member.role() == MemberList.Role.VOTER)
          .forEach(member -> streams.open(member.address(), receipts.key("")));
      lease = client.lease(TTL);
    } catch (RuntimeException failure) {
      close();
      throw failure;
    }
    var _ = timer.scheduleWithFixedDelay(this::put, 0, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void put() {
    commit(Transaction.blind());
  }

  private void commit(Transaction.Builder transaction) {
    Outcome outcome = receipts.commit(client, transaction).join();
    if (!outcome.isCommitted()) {
      failures.add(outcome);
    }
  }

  /** Stops the puts, and describes each harm that the probe has suffered. */
  public List<String> finish() {
    timer.close();
    List<String> harms = new ArrayList<>();
    if (lease.lost().isDone()) {
      harms.add("LOST_LEASE: " + lease.lost().join());
    } else {
      // The store must agree with the client that the lease is alive.
      commit(Transaction.blind().require(lease.guard()));
    }
    if (!failures.isEmpty()) {
      harms.add(
          "FAILED_PUT: %d of %d, first %s"
              .formatted(failures.size(), receipts.sent(), failures.peek()));
    }
    int missing = receipts.missing(client);
    if (missing > 0) {
      harms.add("LOST_PUT: %d acknowledged puts are missing".formatted(missing));
    }
    streams.ends().forEach(end -> harms.add(ENDED_STREAM + end));
    return harms;
  }

  @Override
  public void close() {
    timer.close();
    streams.close();
    client.close();
  }
}
