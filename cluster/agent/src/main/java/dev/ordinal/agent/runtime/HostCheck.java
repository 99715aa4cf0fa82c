package dev.ordinal.agent.runtime;

import com.google.common.base.Ascii;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.network.ClusterNetwork;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Finds the defects of a machine with Docker: what tasks lack there, although they run. A defect
 * keeps no task away. Each is a clause that ends with its cure.
 */
public final class HostCheck {
  private static final Logger LOG = LoggerFactory.getLogger(HostCheck.class);

  /** Failed starts within this time share a check. */
  private static final Duration PAUSE_MIN = Duration.ofSeconds(10);

  /** A machine with a defect is checked so often, to notice the cure. */
  private static final Duration REPEAT = Duration.ofMinutes(5);

  private static final Duration CHECK_MAX = Duration.ofMinutes(2);
  private static final int CAUSE_MAX = 240;

  private final DockerRuntime runtime;
  private final Mailbox<Boolean> requests = new Mailbox<>(Host.system(), 1);
  private volatile Optional<List<String>> found = Optional.empty();

  /** Opens the metadata endpoint. */
  public interface Metadata {
    /** Returns its port at this address of the machine. */
    int portAt(InetAddress address) throws IOException;
  }

  HostCheck(DockerRuntime runtime) {
    this.runtime = runtime;
  }

  /** The result of the last check; empty: the first has not ended. */
  public Optional<List<String>> defects() {
    return found;
  }

  /** The same with the defects of the cluster's network, which has its own report to managers. */
  public Optional<List<String>> allDefects() {
    return found.map(
        own -> Stream.concat(own.stream(), directory().networkDefect().stream()).toList());
  }

  /** Asks for another check. */
  public void request() {
    requests.offer(true);
  }

  /** Checks now and on request, until it is interrupted. */
  public void run(Metadata metadata) throws InterruptedException {
    directory().awaitNetworkSetUp();
    while (true) {
      boolean isSound = false;
      try {
        List<String> defects = TimeLimit.call(Host.system(), CHECK_MAX, () -> find(metadata));
        defects.stream()
            .filter(each -> !found.orElse(List.of()).contains(each))
            .forEach(each -> LOG.atWarn().log("on this machine, " + each));
        found = Optional.of(defects);
        isSound = defects.isEmpty();
      } catch (ExecutionException | TimeoutException failed) {
        LOG.atWarn()
            .addKeyValue("cause", failed.getMessage())
            .log("this machine cannot be checked; trying again later");
      }
      Thread.sleep(PAUSE_MIN);
      Boolean _ = isSound ? requests.take() : requests.poll(REPEAT);
    }
  }

  private List<String> find(Metadata metadata) throws InterruptedException {
    List<String> defects = new ArrayList<>(ofControllers(runtime.engine().list("/info")));
    new DockerTrial(runtime)
        .start(
            TrialNeeds::publishPort,
            path -> {
              OpenFiles.ofContainer(runtime, path).ifPresent(runtime.openFiles()::note);
              defects.addAll(seenFrom(path, metadata));
            })
        .ifPresent(cause ->
            defects.add(
                ("Docker cannot start a container with a published port (%s);"
                        + " restart Docker, which also restores its firewall rules")
                    .formatted(
                        Ascii.truncate(
                            cause.replaceAll(" on endpoint \\S+ \\(\\w+\\)", ""),
                            CAUSE_MAX,
                            "..."))));
    return List.copyOf(defects);
  }

  /** Docker drops a limit that the kernel cannot enforce. {@code info} is its own description. */
  static List<String> ofControllers(JsonNode info) {
    List<String> defects = new ArrayList<>();
    if (!info.path("MemoryLimit").asBoolean(true)) {
      defects.add(
          "memory is neither limited nor measured, because the memory controller is missing;"
              + " boot with cgroup_enable=memory, and without cgroup_disable=memory");
    }
    if (!info.path("CPUShares").asBoolean(true) || !info.path("CpuCfsQuota").asBoolean(true)) {
      defects.add(
          "CPU units are not enforced, because the cpu controller is missing or incomplete;"
              + " enable it in the kernel, and delegate it to Docker");
    }
    if (!info.path("PidsLimit").asBoolean(true)) {
      defects.add(
          "the number of processes is not limited, because the pids controller is missing;"
              + " enable it in the kernel, and delegate it to Docker");
    }
    return defects;
  }

  /** Asks for a name and for metadata from the network of the container at this path. */
  private List<String> seenFrom(String path, Metadata metadata) throws InterruptedException {
    Optional<ContainerProbe> probe =
        runtime.isHere()
            ? ContainerProbe.of(runtime.engine().list(path + "/json"))
            : Optional.empty();
    if (probe.isEmpty()) {
      return List.of();
    }
    List<String> defects = new ArrayList<>(ofMetadata(probe.get(), metadata).stream().toList());
    Optional<String> resolver = directory().resolver();
    if (resolver.isPresent() && !probe.get().resolvesAt(resolver.get())) {
      defects.add(
          ("containers find no names, because they do not reach the agent's DNS server;"
                  + " let the firewall admit UDP and TCP port %d from Docker's bridges")
              .formatted(ClusterNetwork.RESOLVER_PORT));
    }
    if (resolver.isPresent() && EngineSettings.read().nameServers().all().isEmpty()) {
      defects.add(
          "containers find no outside names, because no DNS server is set;"
              + " name one in /etc/resolv.conf, or under dns in /etc/docker/daemon.json");
    }
    return Collections.unmodifiableList(defects);
  }

  private static Optional<String> ofMetadata(ContainerProbe probe, Metadata metadata)
      throws InterruptedException {
    try {
      int port = metadata.portAt(probe.gateway());
      return probe.reachesGatewayAt(port)
          ? Optional.empty()
          : Optional.of(
              ("containers do not reach the metadata endpoint;"
                      + " let the firewall admit TCP port %d from Docker's bridges")
                  .formatted(port));
    } catch (IOException closed) {
      return Optional.of(
          ("containers get no metadata endpoint (%s);"
                  + " use a bridge network, and keep one of the endpoint's ports free")
              .formatted(closed.getMessage()));
    }
  }

  private DirectoryFollower directory() {
    return runtime.directory().orElseThrow();
  }
}
