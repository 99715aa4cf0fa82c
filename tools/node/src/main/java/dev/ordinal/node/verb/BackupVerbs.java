package dev.ordinal.node.verb;

import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.backup.format.BackupKey;
import dev.ordinal.backup.format.PassphraseSeal;
import dev.ordinal.node.backup.BackupRepository;
import dev.ordinal.node.backup.BackupState;
import dev.ordinal.node.enrol.KeyChange;
import dev.ordinal.node.enrol.Messages;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs {@code node backup}. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Manages the backup that the servers keep. Run it on a server.")
public final class BackupVerbs {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description =
          "Makes the servers keep a following backup with the cluster's keys, and waits"
              + " until it can be restored. A repeat changes its settings.")
  void set(
      @Mixin NodeDirOption dir,
      @Parameters(
              paramLabel = "DEST",
              description = "s3://BUCKET/PREFIX, or a folder that all servers share.")
          String address,
      @Mixin BackupOptions options,
      @Option(
              names = "--keep",
              paramLabel = "TIME",
              defaultValue = "7d",
              converter = Lifetime.class,
              description = "How much of the past can be restored (default: ${DEFAULT-VALUE}).")
          Duration keep,
      @Option(
              names = "--timeout",
              paramLabel = "TIME",
              defaultValue = "10m",
              converter = Durations.Converter.class,
              description = "How long to wait for the first copy (default: ${DEFAULT-VALUE}).")
          Duration timeout)
      throws InterruptedException {
    PortableDestination destination = options.portable(address);
    String passphrase = options.passphrase();
    NodeFolder folder = dir.folder();
    try (ServerAccess server = new ServerAccess(folder)) {
      change(
          server,
          Optional.of(
              new BackupPlan(
                  destination,
                  keep,
                  dataKey(folder, destination, passphrase),
                  PassphraseSeal.create(passphrase))));
    }
    Instant begun = Instant.now();
    Waiting.untilDone(
        timeout,
        "the servers keep trying, see 'ordinal node status'",
        () -> progress(folder, begun));
    System.out.println("Keep the passphrase away from the servers. No restore works without it.");
  }

  /** A destination keeps the key that its data has. */
  private static String dataKey(
      NodeFolder folder, PortableDestination destination, String passphrase) {
    Optional<BackupPlan> present =
        folder
            .bundle()
            .read()
            .backup()
            .filter(plan -> plan.destination().address().equals(destination.address()));
    if (present.isPresent()) {
      return present.get().key();
    }
    try (BackupRepository repository = new BackupRepository(destination)) {
      return repository.hasKeys() ? repository.open(passphrase).plan().key() : BackupKey.random();
    }
  }

  private static Messages.Progress progress(NodeFolder folder, Instant begun) {
    Optional<BackupState> state = BackupState.of(folder);
    return state
        .filter(known -> known.reached().filter(begun::isBefore).isPresent())
        .map(known -> new Messages.Progress(true, known.text(Instant.now())))
        .orElseGet(() ->
            new Messages.Progress(
                false, state.flatMap(BackupState::problem).orElse("waiting for the backup")));
  }

  @Command(
      name = "off",
      mixinStandardHelpOptions = true,
      description = "Ends the backup. What it has saved stays.")
  void off(@Mixin NodeDirOption dir) throws InterruptedException {
    try (ServerAccess server = new ServerAccess(dir.folder())) {
      change(server, Optional.empty());
    }
    System.out.println("the servers keep no backup");
  }

  private static void change(ServerAccess server, Optional<BackupPlan> plan)
      throws InterruptedException {
    KeyChange change = new KeyChange(server);
    Waiting.untilDone(
        PATIENCE,
        "this needs all servers: start, upgrade or remove the others",
        () -> {
          change.commit(change.current().withBackup(plan));
          return new Messages.Progress(true, "");
        });
  }
}
