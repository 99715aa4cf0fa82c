package dev.ordinal.node.verb;

import dev.ordinal.backup.destination.LocalPaths;
import dev.ordinal.backup.destination.PortableDestination;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.node.backup.TrialRestore;
import dev.ordinal.node.folder.BackupPlan;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.server.data.StoreLineage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code node backup verify}. */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description =
        "Opens the backup with the passphrase, and restores its end in a scratch folder. It changes"
            + " nothing, and needs no running node.")
final class BackupVerifyVerb implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "DEST",
      description = "A destination to verify on any machine. Default: this server's.")
  private @Nullable String address;

  @Mixin private NodeDirOption dir = new NodeDirOption();
  @Mixin private BackupOptions options = new BackupOptions();

  @Option(
      names = "--scratch",
      paramLabel = "DIR",
      description =
          "A folder with space for one replica. Default: the system's folder for temporary files.")
  private @Nullable Path scratch;

  @Mixin private JsonOption json = new JsonOption();

  /** A backup that fails the check ends the verb with an error instead. */
  private record Result(boolean verified, List<String> notes) {}

  @Override
  public Integer call() throws InterruptedException {
    LocalPaths.require("--scratch", scratch);
    TrialRestore trial =
        address == null
            ? ofServer(dir.folder())
            : new TrialRestore(options.portable(address), options.passphrase());
    List<String> notes = new CopyOnWriteArrayList<>();
    trial.run(
        Objects.requireNonNullElse(scratch, Path.of(System.getProperty("java.io.tmpdir"))),
        json.isOn() ? notes::add : System.out::println);
    if (json.isOn()) {
      json.print(new Result(true, notes));
    }
    return 0;
  }

  private TrialRestore ofServer(NodeFolder folder) {
    String name = folder.settings().name();
    PortableDestination own =
        folder
            .bundle()
            .saved()
            .flatMap(KeyBundle::backup)
            .map(BackupPlan::destination)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    name
                        + " keeps no backup; name a destination, or run 'ordinal node backup set'"
                        + " on a server"));
    KeyBundle inForce = folder.bundle().read();
    // The shell's variables could lead to another copy than the one that the servers write.
    TrialRestore trial =
        new TrialRestore(options.portable(own.address(), own.s3(), Map.of()), options.passphrase());
    trial.requireOf(StoreLineage.of(folder.replica()).history(), inForce);
    return trial;
  }
}
