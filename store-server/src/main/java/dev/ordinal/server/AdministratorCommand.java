package dev.ordinal.server;

import dev.ordinal.consensus.log.DataDirectory;
import dev.ordinal.server.access.IdentityRights;
import dev.ordinal.server.access.Names;
import dev.ordinal.server.config.ConfigRefused;
import dev.ordinal.server.data.AdminNomination;
import dev.ordinal.server.wiring.ServerExit;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Names an administrator through the data directory, for when no administrator can do it. */
@Command(
    name = "administrator",
    description =
        "Makes an identity an administrator of the store: the first one, or a"
            + " replacement for a lost one. Run it on the leader's machine.",
    mixinStandardHelpOptions = true)
final class AdministratorCommand implements Callable<Integer> {
  private static final int PATIENCE_SECONDS = 10;

  @Parameters(paramLabel = "IDENTITY", description = "The name of a certificate or token.")
  private String identity = "";

  @Option(
      names = "--dir",
      required = true,
      paramLabel = "DIR",
      description = "The data directory of the replica.")
  private @Nullable Path dir;

  /** Throws {@link ConfigRefused} unless {@code name} is a valid identity. */
  static String checked(String name) {
    if (!IdentityRights.isIdentity(name)) {
      throw new ConfigRefused(
          "an administrator is the name of a certificate or token, %s, was %s"
              .formatted(Names.FORM, Names.quoted(name)));
    }
    return name;
  }

  @Override
  public Integer call() throws InterruptedException {
    Objects.requireNonNull(dir);
    var _ = DataDirectory.identify(dir);
    new AdminNomination(checked(identity), false).leaveIn(dir);
    for (int waited = 0; waited < PATIENCE_SECONDS; waited++) {
      TimeUnit.SECONDS.sleep(1);
      if (AdminNomination.in(dir) == null) {
        System.out.printf("%s administers the store%n", identity);
        return ServerExit.OK.code();
      }
    }
    AdminNomination.removeFrom(dir);
    throw new ConfigRefused(
        ("nothing was changed: the replica of %s is not running, or is not the leader;"
                    + " run this on the")
                .formatted(dir)
            + " machine of the leader, which 'ordinal status' names");
  }
}
