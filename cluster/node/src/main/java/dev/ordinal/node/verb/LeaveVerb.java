package dev.ordinal.node.verb;

import com.google.common.collect.Comparators;
import dev.ordinal.agent.AgentOptions;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.enrol.JoinClient;
import dev.ordinal.node.folder.FolderChange;
import dev.ordinal.node.folder.NodeDirOption;
import dev.ordinal.node.folder.NodeFolder;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.service.NodeService;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code node leave}. */
@Command(
    name = "leave",
    mixinStandardHelpOptions = true,
    description =
        "Drains this machine, removes it from the cluster, stops its node, and deletes its"
            + " keys, data and containers.")
public final class LeaveVerb implements Callable<Integer> {
  private static final long ENGINE_SECONDS_MAX = 120;

  /** The longest stopTimeout of ECS. */
  private static final Duration STOPPING_MAX = Duration.ofMinutes(2);

  /** The end of a notice is left for the last steps. */
  private static final Duration KILLING_MAX = Duration.ofSeconds(15);

  private static final int KILLING_DIVISOR = 4;

  @Mixin private NodeDirOption dir = new NodeDirOption();
  @Mixin private RemovalOptions removal = new RemovalOptions();

  @Option(
      names = "--erase-only",
      description =
          "Tell no server; only stop and delete. On the last server, this destroys the cluster.")
  private boolean erasesOnly;

  @Within.Time(min = "10s", max = "7d")
  @Option(
      names = "--within",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      description =
          "Be gone after this time, such as that of a Spot notice. Jobs that have not ended in"
              + " time run again elsewhere, and use up no retry.")
  private @Nullable Duration notice;

  @Override
  public Integer call() throws IOException, InterruptedException {
    NodeFolder folder = dir.folder();
    if (!FolderChange.isUnfinished(folder)) {
      NodeSettings settings = folder.settings();
      if (notice != null) {
        leaveWithin(notice, folder, settings);
      } else if (!erasesOnly) {
        requireAnotherServer(folder, settings);
        removal.remove(folder, settings.name());
      }
    }
    try (FolderChange change = FolderChange.begin(folder)) {
      new NodeService(folder.dir()).disable();
      if (folder.isSetUp()) {
        removeContainers(folder);
      }
      change.erase();
    }
    System.out.println("stopped the node, and deleted its keys and data in " + folder.dir());
    return 0;
  }

  /** Waits for the tasks, then tells the rest to stop, and at last kills them. */
  private void leaveWithin(Duration time, NodeFolder folder, NodeSettings own)
      throws IOException, InterruptedException {
    if (erasesOnly || removal.isForced() || own.role() != Role.WORKER) {
      throw new IllegalArgumentException(
          "--within is only for a worker, and without --force or --erase-only");
    }
    Instant killing =
        Instant.now()
            .plus(time)
            .minus(Comparators.min(KILLING_MAX, time.dividedBy(KILLING_DIVISOR)));
    Instant stopping = killing.minus(Comparators.min(STOPPING_MAX, time.dividedBy(2)));
    try (JoinClient client = new JoinClient(folder)) {
      if (Waiting.isDoneWithin(
              Instant.now().until(stopping), () -> client.remove(own.name(), false))
          || Waiting.isDoneWithin(
              Instant.now().until(killing), () -> client.remove(own.name(), true))) {
        return;
      }
      new NodeService(folder.dir()).kill();
      removeContainers(folder);
      Waiting.untilDone(
          removal.timeout(),
          "repeat the command with --force",
          () -> client.remove(own.name(), true));
    }
  }

  /** Stopped containers still hold the secrets of their tasks. */
  private static void removeContainers(NodeFolder folder) throws InterruptedException {
    FutureTask<Boolean> eviction =
        new FutureTask<>(() -> {
          AgentOptions options = AgentOptions.parse(folder.settings().agentOptions());
          if (options.usesDocker()) {
            options.evictTasks(folder.agent());
            options.leaveNetwork(folder.agent());
          }
          return true;
        });
    Thread.startVirtualThread(eviction);
    try {
      boolean _ = eviction.get(ENGINE_SECONDS_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      eviction.cancel(true);
      System.err.printf(
          "warning: containers or their network may be left, see 'docker ps --all': %s%n",
          Objects.requireNonNullElse(failure.getMessage(), "the engine does not answer"));
    }
  }

  private static void requireAnotherServer(NodeFolder folder, NodeSettings own) {
    if (own.role() == Role.SERVER && folder.servers().equals(List.of(own.endpoints()))) {
      throw EcsException.client(
          "%s is the last server; add another first, or destroy the cluster with --erase-only",
          own.name());
    }
  }
}
