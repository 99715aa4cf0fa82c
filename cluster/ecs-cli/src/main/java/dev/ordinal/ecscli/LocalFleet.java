package dev.ordinal.ecscli;

import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Controls the background process that runs the container instances of one cluster.
 *
 * @param program the command line of {@code ecs-cli}, to which the command is appended
 */
record LocalFleet(FleetFolder folder, Supplier<List<String>> program) {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final long PAUSE_MILLIS = 100;

  /** The last desired state; empty if there are no instances. */
  Optional<FleetFolder.Wanted> wanted() throws IOException {
    return folder.wanted().filter(last -> last.size() > 0);
  }

  /** Returns when the desired number of instances is connected. */
  void become(FleetFolder.Wanted wanted, ClusterApi api) throws IOException, InterruptedException {
    folder.want(wanted);
    long begin = System.nanoTime();
    Optional<Process> started = Optional.empty();
    while (true) {
      // Checked first, so that the last work of an ended process counts.
      boolean ended = started.isPresent() && !started.get().isAlive();
      if (isDone(wanted, api)) {
        return;
      } else if (ended || System.nanoTime() - begin > PATIENCE.toNanos()) {
        throw new EcsException(
            EcsException.Kind.SERVER,
            "the container instances did not start; see %s",
            folder.output());
      }
      if (started.isEmpty() && !folder.isRun()) {
        started = Optional.of(start(api.aws()));
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private boolean isDone(FleetFolder.Wanted wanted, ClusterApi api)
      throws IOException, InterruptedException {
    List<String> registered = folder.registered();
    if (registered.size() != wanted.size()) {
      return false;
    } else if (registered.isEmpty()) {
      return !folder.isRun();
    }
    return api.inCluster("DescribeContainerInstances", Map.of("containerInstances", registered))
            .path("containerInstances")
            .valueStream()
            .filter(instance -> instance.path("agentConnected").asBoolean())
            .count()
        == wanted.size();
  }

  private Process start(AwsEnvironment aws) throws IOException {
    List<String> command = new ArrayList<>(program.get());
    command.addAll(List.of("instances", folder.folder().toString()));
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().putAll(aws.variables());
    return process.redirectErrorStream(true).redirectOutput(folder.output().toFile()).start();
  }
}
