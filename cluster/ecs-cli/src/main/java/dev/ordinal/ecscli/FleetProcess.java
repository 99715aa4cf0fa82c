package dev.ordinal.ecscli;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.cloud.LocalMachine;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.client.ManagerAddresses;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.Channel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the desired number of container instances, until that is 0. */
final class FleetProcess {
  private static final Logger LOG = LoggerFactory.getLogger(FleetProcess.class);
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long PAUSE_MILLIS = 250;

  /** Ends after this time without a manager, as nothing else would end it. */
  private static final Duration ALONE = Duration.ofMinutes(1);

  private final FleetFolder folder;
  private final Map<URI, ManagerClient> managers = new HashMap<>();

  /** In the order of their numbers. A shutdown hook closes them. */
  private final ConcurrentLinkedDeque<Agent> agents = new ConcurrentLinkedDeque<>();

  FleetProcess(FleetFolder folder) {
    this.folder = folder;
  }

  /** Returns at once if another process runs the instances. */
  void run() throws IOException, InterruptedException {
    Optional<FileLock> lock = folder.tryLock();
    if (lock.isEmpty()) {
      return;
    }
    try (Channel _ = lock.get().acquiredBy()) {
      followWishes();
    }
  }

  private void followWishes() throws IOException, InterruptedException {
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().unstarted(() -> agents.forEach(Agent::close)));
    long answered = System.nanoTime();
    while (System.nanoTime() - answered < ALONE.toNanos()) {
      FleetFolder.Wanted wanted = folder.wanted().orElseThrow();
      URI endpoint = URI.create(wanted.endpoint());
      if (ClusterApi.answers(endpoint)) {
        answered = System.nanoTime();
        if (follow(wanted, managers.computeIfAbsent(endpoint, FleetProcess::client))
            && wanted.size() == 0) {
          return;
        }
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    LOG.atWarn().log("no manager for a minute: stopping the instances");
  }

  /**
   * Starts or removes instances, the newest first, including those left by a killed process.
   *
   * @return false if the manager did not answer in time
   */
  private boolean follow(FleetFolder.Wanted wanted, ManagerClient manager)
      throws IOException, InterruptedException {
    int present = Math.max(agents.size(), folder.registered().size());
    for (int index = present; index > wanted.size(); index--) {
      if (index == agents.size()) {
        agents.removeLast().close();
      }
      if (!leave(index, wanted.cluster(), manager)) {
        return false;
      }
    }
    while (agents.size() < wanted.size()) {
      int index = agents.size() + 1;
      Agent agent =
          new Agent(
              manager,
              LocalMachine.USUAL.in(wanted.cluster(), index - 1, wanted.instanceType()),
              new ProcessRuntime(folder.instance(index), PATIENCE).asStandIn(),
              Optional.of(folder.identity(index)));
      agents.add(agent);
      agent.start();
    }
    return true;
  }

  private boolean leave(int index, String cluster, ManagerClient manager)
      throws IOException, InterruptedException {
    if (!Files.exists(folder.identity(index))) {
      return true;
    }
    String arn = Files.readString(folder.identity(index)).strip();
    try {
      var _ =
          manager
              .within(PATIENCE)
              .call(
                  "DeregisterContainerInstance",
                  Map.of("cluster", cluster, "containerInstance", arn, "force", true));
    } catch (EcsException failure) {
      LOG.atWarn().addKeyValue("instance", arn).setCause(failure).log("not deregistered now");
      if (failure.isOfTheService()) { // Otherwise it was deregistered before.
        return false;
      }
    }
    Files.delete(folder.identity(index));
    return true;
  }

  private static ManagerClient client(URI endpoint) {
    AwsEnvironment aws = AwsEnvironment.ofProcess();
    ManagerAddresses all = new ManagerAddresses(List.of(endpoint));
    return new ManagerClient(all.http(aws), all.urls(), aws.signer());
  }
}
