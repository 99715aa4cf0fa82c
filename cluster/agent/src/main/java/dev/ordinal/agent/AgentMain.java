package dev.ordinal.agent;

import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerAddresses;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.FatalErrors;
import dev.ordinal.terminal.FromFile;
import dev.ordinal.terminal.TlsOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code agent}: makes this machine a container instance until it is interrupted. */
@Command(
    name = "ordinal agent",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description =
        "Makes this machine an instance of a cluster and runs its tasks, with --docker or"
            + " --processes. The cluster must exist.")
public final class AgentMain extends TlsOptions implements Callable<Integer> {
  /** Scripts wait for the first line of the output, and may start the manager only then. */
  private static final Duration READY_PATIENCE = Duration.ofSeconds(10);

  @Option(
      names = "--manager",
      split = ",",
      paramLabel = "URL",
      defaultValue = "http://127.0.0.1:7500",
      description = "Cluster managers, tried in this order (default: ${DEFAULT-VALUE}).")
  private List<URI> managers = List.of();

  @Option(names = "--cluster", paramLabel = "NAME", description = "Default: ${DEFAULT-VALUE}.")
  private String cluster = "default";

  @Mixin private AgentOptions machine = new AgentOptions();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Keeps the instance's identity and the output of tasks across restarts"
              + " (default: ~/.ordinal/agent).")
  private @Nullable Path data;

  @Option(
      names = "--access-key",
      preprocessor = FromFile.class,
      paramLabel = "ID=SECRET",
      description = "Signs requests, if managers need that. @FILE reads it from a file.")
  private Map<String, String> accessKey = Map.of();

  @Option(
      names = "--region",
      paramLabel = "NAME",
      description = "The region in signatures (default: ${DEFAULT-VALUE}).")
  private String region = "us-east-1";

  private AgentMain() {}

  public static void main(String[] arguments) {
    FatalErrors.endTheProcess();
    System.exit(line().execute(arguments));
  }

  static CommandLine line() {
    return CommandLines.of(new AgentMain(), new PlainErrors());
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    machine.check();
    machine.requireRuntime("");
    Path folder =
        Files.createDirectories(
            data == null
                ? DefaultFolder.find(Path.of(System.getProperty("user.home")), Path.of(""))
                : data.toAbsolutePath());
    try (FileChannel lock =
        FileChannel.open(
            folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw new IllegalArgumentException(
            "another agent uses %s; stop it, or give this one its own --data".formatted(folder));
      }
      throw EcsException.client("%s", serve(folder));
    }
  }

  /** Runs the agent until it is refused, and returns the reason. */
  private String serve(Path folder) throws InterruptedException {
    AwsEnvironment aws = AwsEnvironment.ofProcess();
    ManagerAddresses all = new ManagerAddresses(managers);
    ManagerClient manager =
        new ManagerClient(all.http(aws), all.urls(), aws.signer(accessKey, region));
    Agent agent = machine.agent(manager, cluster, folder, Map.of());
    Runnable stop =
        () -> {
          try (agent) {
            agent.finish();
          }
        };
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(stop));
    agent.start();
    if (!agent.awaitReady(READY_PATIENCE)) {
      System.err.printf("not connected to %s yet; the agent keeps trying%n", managers);
    }
    System.out.printf("serves the cluster %s: %s%n", cluster, size(agent.machine()));
    return agent.refusal().join();
  }

  private static String size(Agent.Machine offered) {
    return "%d CPU units, %d MiB%s"
        .formatted(offered.cpu(), offered.memory(), GpuDiscovery.size(offered));
  }
}
