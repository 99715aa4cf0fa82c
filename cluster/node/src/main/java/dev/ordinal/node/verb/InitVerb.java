package dev.ordinal.node.verb;

import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.program.RealmOptions;
import dev.ordinal.node.backup.ClusterRestore;
import dev.ordinal.node.backup.EndComparison;
import dev.ordinal.node.enrol.ProfileFolder;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.enrol.Setup;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.Tokens;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Formatting;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.MomentArgument;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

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
      converter = Grammar.TimeWithUnit.class,
      description =
          "How long a server's certificate is valid (default: ${DEFAULT-VALUE}). It is"
              + " renewed after half of that.")
  private Duration certificateLife = Duration.ZERO;

  @Option(
      names = "--store-profile",
      paramLabel = "small|large",
      description = "The profile of all replicas, as in 'ordinal format'. Default: small.")
  private Profile profile = Profile.SMALL;

  @Option(names = "--no-tokens", description = "Make and print no tokens.")
  private boolean omitsTokens;

  @Option(
      names = "--restore",
      paramLabel = "DEST",
      description =
          "Rebuild a lost cluster from the destination of 'node backup set'. It prints no tokens.")
  private @Nullable String source;

  @Option(
      names = "--to",
      paramLabel = "MOMENT",
      converter = MomentArgument.Converter.class,
      description = "With --restore: " + MomentArgument.FORMS + ". Default: latest.")
  private @Nullable MomentArgument moment;

  @Option(
      names = "--force",
      description = "With --restore: go on although a running server may be newer than the backup.")
  private boolean force;

  @Mixin private BackupOptions backup = new BackupOptions();
  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(
      paramLabel = "AGENT-OPTION",
      description = "After '--': options of the agent. It needs --docker or --processes.")
  private List<String> agentOptions = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (source != null) {
      restore(source);
    } else if (moment != null || force || backup.isGiven()) {
      throw new IllegalArgumentException(
          "--to, --force, --passphrase-file and --s3-* need --restore");
    } else {
      init();
    }
    if (!machine.start()) {
      return 0;
    }
    if (source != null) {
      System.out.printf(
          "%nRun this on each worker:%n  ordinal node reconnect %s%n",
          ProfileFolder.quoted(machine.folder().settings().endpoints().address(Port.JOIN)));
    } else if (!omitsTokens) {
      invite();
    }
    Path script = new ProfileFolder(machine.folder().admin()).script();
    System.out.printf(
        "%nTo use ordinal and aws as the administrator:%n  . %s%n",
        ProfileFolder.quoted(script.toString()));
    return 0;
  }

  private void init() throws IOException, InterruptedException {
    Setup setup = machine.setup(Role.SERVER, address, false, agentOptions);
    Realm asked = realm.realm();
    if (!machine.folder().isSetUp()) {
      setup.init(cluster, asked, certificateLife, profile);
      return;
    }
    NodeSettings former = machine.folder().settings();
    GivenOptions given = new GivenOptions(spec.commandLine());
    setup.init(
        given.of("--cluster", cluster).orElse(former.cluster()),
        new Realm(
            given.of("--region", asked.region()).orElse(former.realm().region()),
            given.of("--account", asked.account()).orElse(former.realm().account())),
        given.of("--certificate-life", certificateLife).orElse(former.certificateLife()),
        given.has("--store-profile") || former.role() == Role.WORKER
            ? profile
            : Formatting.profile(machine.folder().replica()));
  }

  private void restore(String from) throws IOException, InterruptedException {
    for (String option :
        List.of("--cluster", "--region", "--account", "--certificate-life", "--store-profile")) {
      if (new GivenOptions(spec.commandLine()).has(option)) {
        throw new IllegalArgumentException("the backup sets %s; leave it out".formatted(option));
      }
    }
    ClusterRestore saved =
        new ClusterRestore(
            backup.portable(from),
            backup.passphrase(),
            Optional.ofNullable(moment),
            System.out::println);
    machine
        .setup(Role.SERVER, address, false, agentOptions)
        .restore(saved, new EndComparison(force, System.out::println));
  }

  private void invite() {
    try (ServerAccess server = new ServerAccess(machine.folder())) {
      for (Role role : Role.values()) {
        Invitation invitation =
            Invitation.create(
                server,
                new Tokens.Terms(
                    role,
                    server.settings().cluster(),
                    Invitation.usualLife(role),
                    Optional.empty(),
                    Optional.empty()));
        System.out.printf("%n%s%n", invitation.text());
      }
    }
  }
}
