package dev.ordinal.console.view;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.admin.CommitTimes;
import dev.ordinal.client.admin.ReplicaStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The answers of all replicas at one time.
 *
 * @param millis since 1970
 */
public record StoreSample(long millis, List<ReplicaLine> replicas) {
  /**
   * What happened between two samples; null: unknown, as during an election.
   *
   * @param commits a second
   * @param refusals a second
   * @param latencyMillis the mean time of a commit at the leader
   */
  public record Rates(
      long millis,
      @Nullable Double commits,
      @Nullable Double refusals,
      @Nullable Double latencyMillis) {}

  /** Of two that both claim to lead, the one that is further ahead. */
  public Optional<ReplicaLine> leader() {
    return replicas.stream()
        .filter(ReplicaLine::leads)
        .max(Comparator.comparingLong(ReplicaLine::order));
  }

  /** The last order ID that any replica has applied. */
  public long order() {
    return replicas.stream().mapToLong(ReplicaLine::order).max().orElse(0);
  }

  public boolean isAnswered() {
    return replicas.stream().anyMatch(replica -> replica.status() != null);
  }

  /** The history that {@link #order} belongs to; empty if no replica has answered. */
  private Optional<HistoryId> history() {
    return replicas.stream()
        .map(ReplicaLine::status)
        .filter(Objects::nonNull)
        .max(Comparator.comparing(ReplicaStatus::current))
        .map(ReplicaStatus::history);
  }

  /** As the leader sees it, or else any replica. */
  public Optional<ReplicaStatus> health() {
    return Stream.concat(leader().stream(), replicas.stream())
        .map(ReplicaLine::status)
        .filter(Objects::nonNull)
        .findFirst();
  }

  public Rates since(StoreSample before) {
    double seconds = (millis - before.millis) / 1e3;
    if (seconds <= 0 || !isAnswered() || !history().equals(before.history())) {
      return new Rates(millis, null, null, null);
    }
    double commits = Math.max(0, order() - before.order()) / seconds;
    ReplicaStatus now = leader().map(ReplicaLine::status).orElse(null);
    ReplicaStatus then = before.leader().map(ReplicaLine::status).orElse(null);
    if (now == null || then == null || !now.ballot().equals(then.ballot())) {
      return new Rates(millis, commits, null, null);
    }
    return new Rates(millis, commits, (refusals(now) - refusals(then)) / seconds, latency(before));
  }

  private @Nullable Double latency(StoreSample before) {
    CommitTimes now = health().map(ReplicaStatus::commitTimes).orElse(null);
    CommitTimes then = before.health().map(ReplicaStatus::commitTimes).orElse(null);
    if (now == null || then == null || now.batches() <= then.batches()) {
      return null;
    }
    return now.total().minus(then.total()).toNanos() / 1e6 / (now.batches() - then.batches());
  }

  private static long refusals(ReplicaStatus status) {
    return status.figures().refused() + status.figures().refusedAtDoor();
  }
}
