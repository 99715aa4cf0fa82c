package dev.ordinal.console.view;

import dev.ordinal.client.admin.BackupStatus;
import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.client.admin.StoreSpace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong, in words.
 *
 * @param advice what to do; commands stand between backquotes
 * @param page the page of the console that shows more, as the part of a link after {@code #}
 */
public record Trouble(Severity severity, String title, String advice, @Nullable String page) {
  /** A replica that is this many transactions behind is not merely asked at another instant. */
  private static final long LAG_MAX = 100_000;

  /** A daily backup may be late, but should not be missed. */
  private static final int BACKUP_DAYS_MAX = 2;

  /** How urgent it is. */
  public enum Severity {
    CRITICAL,
    WARNING
  }

  public static List<Trouble> ofStore(StoreSample sample) {
    if (!sample.isAnswered()) {
      ReplicaLine first = sample.replicas().getFirst();
      return List.of(
          critical(
              "No replica answers",
              "Start the store, or give the console other `--addresses`. " + first.failure()));
    }
    List<Trouble> found = new ArrayList<>();
    if (sample.leader().isEmpty()) {
      found.add(
          critical(
              "The store has no leader, so nothing commits",
              "An election takes about a second. If this lasts, start replicas until a majority"
                  + " runs."));
    }
    sample.replicas().forEach(replica -> ofReplica(replica, sample.order()).ifPresent(found::add));
    sample.health().flatMap(health -> ofSpace(health.space())).ifPresent(found::add);
    sample
        .health()
        .flatMap(ReplicaStatus::lastBackup)
        .flatMap(backup -> ofBackup(backup, sample.millis()))
        .ifPresent(found::add);
    return Collections.unmodifiableList(found);
  }

  private static Optional<Trouble> ofReplica(ReplicaLine replica, long order) {
    String name = replica.node() == 0 ? "The replica" : "Replica " + replica.node();
    if (replica.status() == null) {
      return Optional.of(
          warning(
              "%s at %s does not answer".formatted(name, replica.address()),
              "The store works while a majority runs. Start the replica again, and it catches up."
                  + " If its disk is lost, use `ordinal member replace`."));
    } else if (order - replica.order() > LAG_MAX) {
      return Optional.of(
          warning(
              "%s is %d transactions behind".formatted(name, order - replica.order()),
              "That is normal after a restart. If the gap grows, check its disk and its network."));
    }
    return Optional.empty();
  }

  private static Optional<Trouble> ofSpace(StoreSpace space) {
    return switch (space.level()) {
      case FULL -> Optional.of(critical("The store is full, and refuses new data", space.advice()));
      case NEARLY_FULL -> Optional.of(warning("The store is nearly full", space.advice()));
      case OK, UNRECOGNIZED -> Optional.empty();
    };
  }

  private static Optional<Trouble> ofBackup(BackupStatus backup, long nowMillis) {
    long days = Duration.ofMillis(nowMillis - backup.time().toEpochMilli()).toDays();
    return days < BACKUP_DAYS_MAX
        ? Optional.empty()
        : Optional.of(
            warning(
                "The last backup is %d days old".formatted(days),
                "Check the job that runs `ordinal backup`."));
  }

  private static Trouble critical(String title, String advice) {
    return new Trouble(Severity.CRITICAL, title, advice, null);
  }

  public static Trouble warning(String title, String advice) {
    return new Trouble(Severity.WARNING, title, advice, null);
  }
}
