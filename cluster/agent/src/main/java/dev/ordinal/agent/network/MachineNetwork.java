package dev.ordinal.agent.network;

import dev.ordinal.agent.network.plan.Overlay;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.PathFault;
import dev.ordinal.manager.network.Provisions;
import java.io.IOException;
import java.net.DatagramSocket;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins and leaves the network that the directory describes. One thread calls {@link #keep}. */
public final class MachineNetwork implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MachineNetwork.class);

  private final NetworkHost host;
  private final DirectoryFile file;
  private volatile @Nullable Membership membership;

  /** The subnet that this agent or an earlier one has set up. */
  private volatile @Nullable Cidr joined;

  private volatile @Nullable String problem;

  /** {@code folder} is that of the agent. */
  public MachineNetwork(NetworkHost host, Path folder) {
    this.host = host;
    this.file = new DirectoryFile(folder);
  }

  /**
   * Takes one step for this instance.
   *
   * @param audits whether to look for damage, and not only for changes of the directory
   */
  public void keep(Directory directory, String instance, boolean audits)
      throws InterruptedException {
    Optional<String> found;
    try {
      found = advance(directory, instance, audits || problem != null);
    } catch (IOException | RuntimeException failure) {
      found = Optional.of(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
    }
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    found
        .filter(why -> !why.equals(problem))
        .ifPresent(why ->
            LOG.atWarn().addKeyValue("cause", why).log("this machine lacks the cluster's network"));
    problem = found.orElse(null);
  }

  private Optional<String> advance(Directory directory, String instance, boolean audits)
      throws IOException, InterruptedException {
    if (directory.settings().features().network() == null) {
      leave();
      return Optional.empty();
    }
    Overlay overlay = Overlay.of(directory, instance, brokenPaths().keySet()).orElse(null);
    if (overlay == null) {
      return Overlay.obstacle(directory, instance);
    }
    Cidr subnet = overlay.own().subnet();
    Membership present = membership;
    if (present == null || !present.subnet().equals(subnet)) {
      close();
      joined = overlay.own().hasJoined() ? subnet : null;
      Optional<String> obstacle = new Kernel(host).obstacle(overlay.network().range());
      obstacle = obstacle.isPresent() ? obstacle : host.obstacle();
      if (obstacle.isPresent()) {
        joined = null;
        return obstacle;
      }
      present = new Membership(host, overlay);
      membership = present;
    }
    if (audits || !file.exists()) {
      file.write(directory);
    }
    present.keep(directory, overlay, audits);
    joined = subnet;
    return Optional.empty();
  }

  /** Removes the devices, the rules and the Docker network, if this agent has made them. */
  public void leave() throws IOException, InterruptedException {
    if (membership != null || file.exists()) {
      close();
      try (DatagramSocket _ = Probes.lock()) {
        host.removeBridge();
        new Kernel(host).clear();
      }
      file.delete();
    }
    joined = null;
  }

  /**
   * Whether a task with these provisions can start now. One without an address needs only names.
   */
  public boolean serves(Provisions task) {
    Membership present = membership;
    return (problem == null || task.address() == null) && present != null && present.serves(task);
  }

  /** Says what keeps the tasks of this machine from those of all others, and the cure. */
  public Optional<String> defect() {
    return Optional.ofNullable(problem)
        .map(why -> "tasks lack the cluster's network: " + why)
        .or(() -> Optional.ofNullable(membership).flatMap(Membership::isolation));
  }

  /** The address at which the agent answers the containers outside any namespace. */
  public Optional<String> resolver() {
    return Optional.ofNullable(membership).flatMap(Membership::resolver);
  }

  public MachineReport report() {
    return MachineReport.ofNetwork(joined, problem, brokenPaths());
  }

  private SortedMap<String, PathFault> brokenPaths() {
    return Optional.ofNullable(membership).map(Membership::brokenPaths).orElseGet(TreeMap::new);
  }

  @Override
  public void close() {
    Optional.ofNullable(membership).ifPresent(Membership::close);
    membership = null;
  }
}
