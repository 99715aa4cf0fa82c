package dev.ordinal.node.backup;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.terminal.Complaint;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Keeps a recovery and a restore from losing what the other would keep.
 *
 * @param force turns each refusal into a warning
 * @param notes gets sentences for the user
 */
public record EndComparison(boolean force, Consumer<String> notes) {
  /** A lost volume can block a read for ever. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /** Prints both ends, and refuses if the backup is newer. One that cannot be read only warns. */
  public void beforeRecovery(LogEnd survivor, BackupPlan plan) throws InterruptedException {
    Optional<LogEnd> backup = endOf(plan);
    notes.accept("this server ends at " + survivor);
    if (backup.filter(end -> end.isAfter(survivor)).isPresent()) {
      refuse(
          "the backup is newer than this server, so 'ordinal node init --restore %s' loses less"
              .formatted(plan.destination()),
          "The node is stopped, and its data is unchanged. To recover all the same, add --force");
    }
  }

  /**
   * Prints all ends. A restored cluster stops the former servers, so this refuses unless the backup
   * is newer than all that run.
   *
   * @param running their ends by address; empty: unknown
   */
  public void beforeRestore(Optional<LogEnd> backup, Map<String, Optional<LogEnd>> running) {
    running.forEach((host, end) ->
        notes.accept(
            "the server at %s %s"
                .formatted(
                    host, end.map(known -> "ends at " + known).orElse("does not tell its end"))));
    running.forEach((host, end) -> {
      if (!isAfter(backup, end)) {
        refuse(
            "a server of this cluster still runs at %s, and %s"
                .formatted(
                    host,
                    isAfter(end, backup)
                        ? "is newer than the backup"
                        : "may have all that the backup has"),
            "If its store is down, run 'ordinal node recover' there. To restore all the same,"
                + " add --force");
      }
    });
  }

  private static boolean isAfter(Optional<LogEnd> one, Optional<LogEnd> other) {
    return one.isPresent() && other.isPresent() && one.get().isAfter(other.get());
  }

  /** Reads and prints the end of the backup; empty, with a warning, if that fails. */
  public Optional<LogEnd> endOf(BackupPlan plan) throws InterruptedException {
    notes.accept("reading " + plan);
    FutureTask<SavedEnd> reading = new FutureTask<>(() -> SavedEnd.of(plan));
    Thread.ofPlatform().daemon().name("backup-end").start(reading);
    try {
      SavedEnd end = reading.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      notes.accept(end.text());
      return Optional.of(end.log());
    } catch (ExecutionException e) {
      return unknown(Complaint.words(e.getCause() instanceof Exception cause ? cause : e));
    } catch (TimeoutException _) {
      return unknown("no answer after %d s".formatted(PATIENCE.toSeconds()));
    } finally {
      reading.cancel(true);
    }
  }

  private Optional<LogEnd> unknown(String why) {
    notes.accept("warning: the end of the backup is unknown: " + why);
    return Optional.empty();
  }

  private void refuse(String why, String advice) {
    if (!force) {
      throw EcsException.client("%s. %s", why, advice);
    }
    notes.accept("warning: " + why);
  }
}
