package dev.ordinal.node.backup;

import dev.ordinal.backup.save.FollowPace;
import dev.ordinal.client.ClientBuilder;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.registry.BackupTurn;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Runs the cluster's backup on this server while it has the {@link BackupTurn}. */
public final class BackupDuty implements AutoCloseable {
  private static final Duration PAUSE = BackupTurn.TIME.dividedBy(3);
  private static final Duration PAUSE_WITHOUT_BACKUP = Duration.ofMinutes(1);

  private final NodeFolder folder;
  private final OrdinalClient client;
  private final UUID history;
  private final String name;
  private volatile Optional<BackupRun> run = Optional.empty();

  public BackupDuty(NodeFolder folder, OrdinalClient client, UUID history) {
    this.folder = folder;
    this.client = client;
    this.history = history;
    this.name = folder.settings().name();
  }

  /** Does one round, and returns the pause before the next. New keys should end that pause. */
  public Duration advance() {
    KeyBundle keys = folder.bundle().read();
    Optional<String> archive = BackupState.archive(keys, history);
    SavedCluster cluster = SavedCluster.of(keys, folder);
    run.filter(running -> !running.cluster().equals(cluster))
        .ifPresent(outdated ->
            stop(!BackupState.archive(outdated.cluster().keys(), history).equals(archive)));
    if (archive.isEmpty()) {
      return PAUSE_WITHOUT_BACKUP;
    }
    Optional<BackupTurn.Progress> last = BackupTurn.progress(client.snapshot(), archive.get());
    Optional<Instant> reached = last.flatMap(BackupTurn.Progress::reached);
    boolean hasFailed = run.filter(BackupRun::hasFailed).isPresent();
    BackupTurn.Progress own =
        run.map(running -> running.report(name, archive.get()))
            .orElseGet(() ->
                new BackupTurn.Progress(
                    name, archive.get(), reached, last.flatMap(BackupTurn.Progress::problem)));
    boolean hasTurn = new BackupTurn(client).hold(own);
    if (!hasTurn || hasFailed) {
      stop(false);
    } else if (run.isEmpty()) {
      run = Optional.of(new BackupRun(store(), history, cluster, own, FollowPace.USUAL));
    }
    (hasTurn ? Optional.of(own) : last).ifPresent(progress -> BackupState.save(folder, progress));
    // After a failure the turn runs out, so that another server can take it.
    return hasFailed ? BackupTurn.TIME.plus(PAUSE.multipliedBy(2)) : PAUSE;
  }

  private ClientBuilder store() {
    return OrdinalClient.builder(
            folder.servers().stream().map(each -> each.address(Port.CLIENTS)).toList())
        .tls(TlsSettings.of(folder.certificate()));
  }

  private void stop(boolean forGood) {
    run.ifPresent(running -> running.stop(forGood));
    run = Optional.empty();
  }

  @Override
  public void close() {
    stop(false);
  }
}
