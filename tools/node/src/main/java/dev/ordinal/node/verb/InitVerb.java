package dev.ordinal.node.verb;

import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.node.enrol.ProfileFolder;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.Role;
import dev.ordinal.server.config.Profile;
import dev.ordinal.terminal.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verb {@code node init}. */
@Command(
    name = "init",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showEndOfOptionsDelimiterInUsageHelp = true,
    description =
        "Makes a secure cluster with this machine as its first server, and prints how to add"
            + " more. It is safe to repeat.")
public final class InitVerb implements Callable<Integer> {
  @Option(
      names = "--address",
      required = true,
      paramLabel = "HOST",
      description = "The IP address or host name at which the other machines reach this one.")
  private String address = "";

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The ECS cluster that it creates for the agents (default: ${DEFAULT-VALUE}).")
  private String cluster = "default";

  @Mixin private MachineOptions machine = new MachineOptions();
  @Mixin private RealmOptions realm = new RealmOptions();

  @Option(
      names = "--certificate-life",
      paramLabel = "TIME",
      defaultValue = "90d",
      converter = Durations.Converter.class,
      description =
          "How long a server's certificate is valid (default: ${DEFAULT-VALUE}). It is"
              + " renewed after half of that.")
  private Duration certificateLife = Duration.ZERO;

  @Option(
      names = "--store-profile",
      paramLabel = "small|large",
      description = "The profile of all replicas, as in 'ordinal format'. Default: small.")
  private Profile profile = Profile.SMALL;

  @Parameters(paramLabel = "AGENT-OPTION", description = "Options of the agent, such as --docker.")
  private List<String> agentOptions = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    machine
        .setup(Role.SERVER, address, false, agentOptions)
        .init(cluster, realm.realm(), certificateLife, profile);
    if (!machine.start()) {
      return 0;
    }
    try (ServerAccess server = new ServerAccess(machine.folder())) {
      for (Role role : Role.values()) {
        Invitation invitation =
            Invitation.create(server, role, cluster, Invitation.usualLife(role));
        System.out.printf("%n%s%n", invitation.text());
      }
    }
    Path script = new ProfileFolder(machine.folder().admin()).script();
    System.out.printf(
        "%nTo use ordinal and aws as the administrator:%n  . %s%n",
        ProfileFolder.quoted(script.toString()));
    return 0;
  }
}
