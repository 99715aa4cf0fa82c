package dev.ordinal.cloud;

import dev.ordinal.agent.runtime.ImagePull;
import dev.ordinal.local.ConsoleOptions;
import dev.ordinal.local.FormattedPorts;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.local.LocalTls;
import dev.ordinal.local.Ports;
import dev.ordinal.local.Supervisor;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.secrets.Keyring;
import dev.ordinal.manager.secrets.SecretKeyOption;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cloud up}: runs until it is interrupted. */
@Command(
    name = "up",
    description = {
      "Runs a store of three replicas, a cluster manager, schedulers and agents until interrupted.",
      "Tasks run as processes, without images, unless you give --docker."
    })
final class CloudUp extends Verb {
  private static final int REPLICAS = 3;
  private static final int PORT_DEFAULT = 7500;

  @Within(min = 1, max = 100)
  @Option(
      names = "--agents",
      paramLabel = "N",
      description = "Container instances, 1 to 100 (default: ${DEFAULT-VALUE}); 1 with --docker.")
  private int agents = 3;

  @Option(
      names = "--types",
      split = ",",
      defaultValue = "t2.micro",
      paramLabel = "TYPE",
      description = "The instance types to report, in turn (default: ${DEFAULT-VALUE}).")
  private List<String> types = List.of();

  @Within(min = 1)
  @Option(
      names = "--instance-cpu",
      paramLabel = "UNITS",
      converter = Grammar.Cpu.class,
      description = "The CPU of each instance, 1024 a core (default: ${DEFAULT-VALUE}).")
  private int instanceCpu = LocalMachine.USUAL.cpu();

  @Within(min = 1)
  @Option(
      names = "--instance-memory",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description = "The memory of each instance (default: ${DEFAULT-VALUE}).")
  private int instanceMemory = LocalMachine.USUAL.memory();

  @Option(
      names = "--docker",
      description = "Run tasks in Docker: the engine of DOCKER_HOST, or of this machine.")
  private boolean docker;

  @Option(names = "--image-pull", paramLabel = "WHEN", description = ImagePull.HELP)
  private ImagePull imagePull = ImagePull.ALWAYS;

  @Within(min = 0, max = 65_535)
  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The manager's port on 127.0.0.1 (default: ${DEFAULT-VALUE}).")
  private int port = PORT_DEFAULT;

  @Within(min = 0, max = 65_535)
  @Option(
      names = "--blox-port",
      paramLabel = "PORT",
      description = "The port of Blox on 127.0.0.1 (default: ${DEFAULT-VALUE}).")
  private int bloxPort = 2000;

  @Within(min = 1, max = LocalCluster.Layout.FIRST_PORT_MAX)
  @Option(
      names = "--store-port",
      paramLabel = "PORT",
      description = "The first replica's port, as in 'ordinal up' (default: ${DEFAULT-VALUE}).")
  private int storePort = 7411;

  @Mixin private ConsoleOptions consoleOptions = new ConsoleOptions();

  @Option(names = "--tls", description = "Encrypt everything, with certificates in DIR/certs.")
  private boolean tls;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Where data is kept, also for the next start (default: ${DEFAULT-VALUE}).")
  private Path data = Path.of(".ordinal/cloud");

  @Override
  public Integer call() throws IOException, InterruptedException {
    consoleOptions.check();
    if (docker && agents > 1) {
      agents = 1; // One engine is one instance: it has each port once.
    }
    if (!docker && imagePull != ImagePull.ALWAYS) {
      throw new IllegalArgumentException("--image-pull needs --docker");
    }
    if (port == bloxPort) {
      throw new IllegalArgumentException("--port and --blox-port are both " + port);
    }
    Path folder = data.toAbsolutePath();
    LocalCluster.Layout layout = LocalCluster.Layout.from(folder, storePort, REPLICAS);
    checkFree("--port", port, layout);
    checkFree("--blox-port", bloxPort, layout);
    FormattedPorts.require(data, "--store-port", storePort);
    layout.requireUnused();
    Files.createDirectories(data);
    Path secretKey = folder.resolve(SecretKeyOption.CLOUD_FILE);
    if (!Files.exists(secretKey)) {
      Keyring.create(secretKey);
    }
    Launcher plain = Launcher.ofThisProgram();
    Path certificates = folder.resolve("certs");
    Launcher launcher = tls ? LocalTls.switchOn(plain, certificates) : plain;
    Supervisor supervisor = new Supervisor(System.err::println);
    LocalCluster store = LocalCluster.start(launcher.ignoringCtrlC(), layout, false);
    store.replicas().forEach(supervisor::watch);
    Cloud cloud = new Cloud(store.addresses(), port, bloxPort, Optional.of(secretKey));
    LocalMachine size = new LocalMachine(instanceCpu, instanceMemory);
    Optional<ImagePull> images = docker ? Optional.of(imagePull) : Optional.empty();
    for (int i = 0; i < agents; i++) {
      cloud.add(types.get(i % types.size()), size, folder.resolve("tasks"), images);
    }
    Optional<String> console = consoleOptions.port().map(cloud::serveConsole);
    // The wait is long if Docker does not answer, so Ctrl-C must already stop everything.
    store.beforeStopping(() -> {
      supervisor.close();
      cloud.close();
    });
    cloud.awaitReady();
    return serve(firstSteps(cloud, console, certificates).stripTrailing(), () -> {});
  }

  private static void checkFree(String option, int port, LocalCluster.Layout layout) {
    if (!Ports.isFree(port)) {
      throw new IllegalArgumentException(
          "port %d of 127.0.0.1 is in use; stop the program there, or choose another %s"
              .formatted(port, option));
    }
    // The replicas start first and would take the port.
    List<List<Integer>> store =
        List.of(layout.clientPorts(), layout.peerPorts(), layout.metricsPorts());
    if (store.stream().anyMatch(ports -> ports.contains(port))) {
      throw new IllegalArgumentException(
          "the store uses the ports %s; choose another %s than %d, or another --store-port"
              .formatted(store, option, port));
    }
  }

  static String ready(int instances) {
    return "ready: %s in the cluster default"
        .formatted(Phrases.count(instances, "container instance"));
  }

  private String firstSteps(Cloud cloud, Optional<String> console, Path certificates) {
    String trust = tls ? "%n  ".formatted() + LocalTls.forAws(certificates) : "";
    String identity = tls ? "%n  ".formatted() + LocalTls.forPrograms(certificates) : "";
    String manager = port == PORT_DEFAULT ? "" : " --manager " + cloud.endpoint();
    return """
    %2$s, at %1$s%7$s

    Use any AWS CLI, with any keys and region:%4$s
      export AWS_ACCESS_KEY_ID=any AWS_SECRET_ACCESS_KEY=any AWS_DEFAULT_REGION=us-east-1
      aws ecs register-task-definition --endpoint-url %1$s --family hello \\
        --container-definitions '[{"name": "hello", "image": "busybox", "cpu": 100, "memory": 64,
          "command": ["sh", "-c", "while date; do sleep 5; done"]}]'
      aws ecs create-service --endpoint-url %1$s --service-name hello \\
        --task-definition hello --desired-count 2

    See what runs, what it prints, and what is wrong:%5$s
      ./ordinal cluster services%6$s
      ./ordinal cluster tasks%6$s
      ./ordinal cluster logs hello%6$s
      ./ordinal cluster why hello%6$s

    To run a task on every instance, create a service with --scheduling-strategy DAEMON
    instead of --desired-count (docs/containers/services.md). Clients of Blox connect to %3$s.

    Stop with Ctrl-C; the data is kept.
    """
        .formatted(
            cloud.endpoint(),
            ready(agents),
            cloud.daemonsEndpoint(),
            trust,
            identity,
            manager,
            console.map(url -> "%nconsole: %s".formatted(url)).orElse(""));
  }
}
