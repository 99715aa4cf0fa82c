package dev.ordinal.node.verb;

import dev.ordinal.node.backup.BackupRequest;
import dev.ordinal.node.backup.BackupState;
import dev.ordinal.node.enrol.KeyChange;
import dev.ordinal.node.enrol.Messages;
import dev.ordinal.node.enrol.ProfileFolder;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The verbs {@code node backup}. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = BackupVerifyVerb.class,
    description = "Manages the backup that the servers keep. Run it on a server.")
public final class BackupVerbs {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @Spec private CommandSpec spec = CommandSpec.create();

  @Command(
      name = "set",
      mixinStandardHelpOptions = true,
      description =
          "Makes the servers keep a following backup with the cluster's keys, and waits"
              + " until it can be restored. If you run it again, omitted options keep their"
              + " values.")
  void set(
      @Mixin NodeDirOption dir,
      @Parameters(
              paramLabel = "DEST",
              description = "s3://BUCKET/PREFIX, or a folder that all servers share.")
          String address,
      @Mixin BackupOptions options,
      @Within.Time(min = "1s", max = "3650d")
          @Option(
              names = "--keep",
              paramLabel = "TIME",
              defaultValue = "7d",
              converter = Grammar.TimeWithUnit.class,
              description = "How much history stays restorable (default: ${DEFAULT-VALUE}).")
          Duration keep,
      @Option(
              names = "--timeout",
              paramLabel = "TIME",
              defaultValue = "10m",
              converter = Grammar.Time.class,
              description = "How long to wait for the first copy (default: ${DEFAULT-VALUE}).")
          Duration timeout)
      throws InterruptedException {
    NodeFolder folder = dir.folder();
    try (ServerAccess server = new ServerAccess(folder)) {
      BackupRequest request =
          new BackupRequest(
              options.portable(
                  address,
                  folder.bundle().read().backup().flatMap(plan -> plan.destination().s3()),
                  ProfileFolder.withoutProfile(System.getenv())),
              GivenOptions.ofSubcommand(spec).of("--keep", keep),
              options.passphraseIfGiven());
      BackupPlan plan = request.plan(folder.bundle(), server.history(), keep);
      change(server, Optional.of(plan));
      System.out.println(settings(plan));
    }
    Instant begun = Instant.now();
    Waiting.untilDone(
        timeout,
        "the servers keep trying, see 'ordinal node status'",
        () -> progress(folder, begun));
    System.out.println("Keep the passphrase away from the servers. No restore works without it.");
  }

  private static String settings(BackupPlan plan) {
    String access =
        plan.destination()
            .s3()
            .map(s3 ->
                ", at %s with %s"
                    .formatted(
                        s3.endpoint(),
                        s3.key().map(key -> "the access key " + key.id()).orElse("their roles")))
            .orElse("");
    return "the servers keep %s in %s%s"
        .formatted(Durations.text(plan.keep()), plan.destination(), access);
  }

  private static Messages.Progress progress(NodeFolder folder, Instant begun) {
    Optional<BackupState> state = BackupState.of(folder);
    return state
        .filter(known -> known.problem().isEmpty())
        .filter(known -> known.reached().filter(begun::isBefore).isPresent())
        .map(known -> new Messages.Progress(true, known.text(Instant.now())))
        .orElseGet(() ->
            new Messages.Progress(
                false,
                "waiting for the backup"
                    + state
                        .flatMap(BackupState::problem)
                        .map(why -> ", which last failed on " + why)
                        .orElse("")));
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
