package dev.ordinal.node.registry;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Tenure;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Lets one server at a time run the backup, and tells the others how far it is. */
public record BackupTurn(OrdinalClient client) {
  /** Another server takes over this long after the last renewal. */
  public static final Duration TIME = Duration.ofSeconds(30);

  private static final Rows<String> TURN = new Rows<>("turn", String.class);
  private static final Rows<Progress> PROGRESS = new Rows<>("progress", Progress.class);
  private static final String NAME = "backup";

  /**
   * A report of the server that has the turn.
   *
   * @param archive the address of the backup of the present history
   * @param reached the last moment that it can restore; empty: none yet
   */
  public record Progress(
      String server, String archive, Optional<Instant> reached, Optional<String> problem) {}

  public static Optional<Progress> progress(ReadView view, String archive) {
    return PROGRESS.get(view, NAME).filter(known -> known.archive().equals(archive));
  }

  /**
   * Takes or renews the turn, and saves the report. Returns false if another server has the turn.
   */
  public boolean hold(Progress report) {
    return client
        .transact(view -> {
          boolean isOwn = TURN.get(view, NAME).orElse(report.server()).equals(report.server());
          if (isOwn) {
            TURN.put(view, NAME, report.server(), Tenure.limited(TIME));
            PROGRESS.put(view, NAME, report);
          }
          return isOwn;
        })
        .orThrow();
  }
}
