package dev.ordinal.ecscli;

import dev.ordinal.common.Printable;
import dev.ordinal.local.Launcher;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;

/** The verb {@code ecs-cli}: the commands of Amazon's ecs-cli, for a cluster manager. */
@Command(
    name = "ordinal ecs-cli",
    mixinStandardHelpOptions = true,
    scope = ScopeType.INHERIT,
    synopsisSubcommandLabel = "COMMAND",
    description =
        "Creates clusters on this machine and runs Compose files in them, as Amazon's ecs-cli did.",
    subcommands = {ComposeVerb.class, LogsVerb.class})
public final class EcsCliMain {
  private final Path home;
  private final Supplier<List<String>> program;
  private final Supplier<PrintStream> bytes;

  private EcsCliMain(Path home, Supplier<List<String>> program, Supplier<PrintStream> bytes) {
    this.bytes = bytes;
    this.home = home;
    this.program = program;
  }

  public static void main(String[] arguments) {
    String[] given = arguments.length == 0 ? new String[] {"--help"} : arguments;
    System.exit(commandLine(Path.of(".ordinal", "ecs-cli"), EcsCliMain::self).execute(given));
  }

  private static List<String> self() {
    return Launcher.ofThisProgram().command(List.of("ecs-cli"));
  }

  /**
   * @param home the folder for saved settings
   * @param program the command that starts this verb
   */
  static CommandLine commandLine(Path home, Supplier<List<String>> program) {
    return commandLine(home, program, () -> System.out);
  }

  /**
   * @param bytes gets the output of containers, which need not be text
   */
  static CommandLine commandLine(
      Path home, Supplier<List<String>> program, Supplier<PrintStream> bytes) {
    return CommandLines.of(
        new EcsCliMain(home.toAbsolutePath(), program, bytes), new PlainErrors());
  }

  PrintStream bytes() {
    return bytes.get();
  }

  Path home() {
    return home;
  }

  private LocalFleet fleet(Configuration where) {
    return new LocalFleet(new FleetFolder(home.resolve(where.cluster())), program);
  }

  @Command(
      name = "configure",
      description = "Saves --cluster and --endpoint-url for later commands.")
  void configure(@Mixin Target target) throws IOException {
    Configuration given = target.configuration();
    given.write(home);
    if (target.namesKey()) {
      target.err().println("The access key is not saved; set AWS_PROFILE or the key's variables.");
    }
    target
        .out()
        .printf("Saved ECS CLI configuration for cluster (%s)%n", Printable.of(given.cluster()));
  }

  @Command(
      name = "up",
      description =
          "Creates a cluster for a trial, with instances on this machine that run no images.")
  void up(
      @Mixin Target target,
      @Within(min = 1, max = 100)
          @Option(
              names = {"--size", "-size"},
              defaultValue = "1",
              paramLabel = "N",
              description = "Container instances, 1 to 100 (default: ${DEFAULT-VALUE}).")
          int size,
      @Option(
              names = "--instance-type",
              arity = "1..2",
              paramLabel = "TYPE",
              description = "Their type: 't2.micro', or 't2 micro'.")
          @Nullable List<String> type,
      @Option(names = "--force", description = "Has no effect.") boolean force)
      throws IOException, InterruptedException {
    Configuration where = target.configuration();
    try (ClusterApi api = target.connect()) {
      new TrialCluster(api, fleet(where).folder(), where).require();
      var _ = api.call("CreateCluster", Map.of("clusterName", where.cluster()));
      target.out().printf("Created cluster cluster=%s%n", where.cluster());
      String instanceType = type == null ? "t2.micro" : String.join(".", type);
      fleet(where)
          .become(
              new FleetFolder.Wanted(where.cluster(), where.endpoint(), size, instanceType), api);
    }
    target.out().println("Cluster creation succeeded.");
  }

  @Command(
      name = "scale",
      description = "Changes the number of container instances on this machine.")
  void scale(
      @Mixin Target target,
      @Within(min = 1, max = 100)
          @Option(
              names = {"--size", "-size"},
              required = true,
              paramLabel = "N",
              description = "Container instances, 1 to 100.")
          int size)
      throws IOException, InterruptedException {
    Configuration where = target.configuration();
    LocalFleet fleet = fleet(where);
    FleetFolder.Wanted last =
        fleet
            .wanted()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "cluster %s has no container instances of 'up'".formatted(where.cluster())));
    try (ClusterApi api = target.connect()) {
      if (size >= last.size()) {
        new TrialCluster(api, fleet.folder(), where).require();
      }
      fleet.become(
          new FleetFolder.Wanted(where.cluster(), where.endpoint(), size, last.instanceType()),
          api);
    }
    target
        .out()
        .printf("Cluster %s has %s%n", where.cluster(), Phrases.count(size, "container instance"));
  }

  @Command(name = "down", description = "Deletes the cluster and the container instances of 'up'.")
  void down(
      @Mixin Target target,
      @Parameters(arity = "0..1", paramLabel = "CLUSTER", description = "Default: the saved one.")
          @Nullable String name,
      @Option(names = "--force", description = "Also delete its services.") boolean force)
      throws IOException, InterruptedException {
    Configuration usual = target.configuration();
    Configuration where =
        new Configuration(name == null ? usual.cluster() : name, usual.endpoint());
    try (ClusterApi api = where.connect(target.aws())) {
      endServices(api, force);
      LocalFleet fleet = fleet(where);
      if (fleet.wanted().isPresent()) {
        fleet.become(new FleetFolder.Wanted(where.cluster(), where.endpoint(), 0, ""), api);
      }
      var _ = api.inCluster("DeleteCluster", Map.of());
    }
    target.out().printf("Deleted cluster cluster=%s%n", where.cluster());
  }

  private static void endServices(ClusterApi api, boolean force) throws InterruptedException {
    List<String> services = api.list("ListServices", "serviceArns", Map.of());
    if (!services.isEmpty() && !force) {
      throw EcsException.client(
          "cluster %s has services, which --force deletes too: %s",
          api.cluster(), String.join(", ", services));
    }
    for (String service : services) {
      var _ = api.inCluster("DeleteService", Map.of("service", service, "force", true));
    }
  }

  @Command(name = "ps", description = "Lists the containers of the cluster.")
  void ps(@Mixin Target target, @Mixin JsonOption json) throws IOException, InterruptedException {
    try (ClusterApi api = target.connect()) {
      TaskTable.of(api, Map.of()).print(json, target.out());
    }
  }

  /** The background process of {@code up}. */
  @Command(name = "instances", hidden = true, description = "Runs the instances of a folder.")
  void instances(@Parameters(paramLabel = "DIR") Path folder)
      throws IOException, InterruptedException {
    new FleetProcess(new FleetFolder(folder)).run();
  }
}
