package dev.ordinal.agent.network;

import com.google.common.base.Suppliers;
import dev.ordinal.agent.network.plan.Firewall;
import dev.ordinal.agent.network.plan.Links;
import dev.ordinal.agent.network.plan.NameIndex;
import dev.ordinal.agent.network.plan.Overlay;
import dev.ordinal.manager.network.Cidr;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.PathFault;
import dev.ordinal.manager.network.Provisions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.SimpleResolver;

/**
 * A machine's time in one network: it holds the lock, keeps the kernel and the engine as planned,
 * answers for names, and probes. What it has set up stays when it is closed, so tasks go on.
 */
final class Membership implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Membership.class);

  /** The time between two rounds of probes, and between two claims of the DNS queries. */
  private static final Duration PAUSE = Duration.ofSeconds(3);

  private final NetworkHost host;
  private final Kernel kernel;
  private final Cidr subnet;
  private final Probes probes;
  private final Resolvers resolvers;
  private final ScheduledExecutorService timers =
      Executors.newScheduledThreadPool(2, Thread.ofVirtual().name("network").factory());

  /** What the kernel was last given; null: nothing yet. */
  private volatile @Nullable Applied applied;

  private volatile SortedMap<String, PathFault> brokenPaths = new TreeMap<>();
  private List<String> bridges = List.of("docker0");

  private record Applied(Overlay overlay, Links links, String script) {}

  /** Throws if another agent of the machine is in a network. */
  Membership(NetworkHost host, Overlay overlay) throws IOException {
    this.host = host;
    this.kernel = new Kernel(host);
    this.resolvers =
        new Resolvers(
            new Upstream(
                Suppliers.memoizeWithExpiration(host::nameServers, PAUSE),
                SimpleResolver.DEFAULT_PORT));
    this.subnet = overlay.own().subnet();
    this.probes = new Probes(overlay.network().range());
    repeat(this::probe);
    repeat(_ -> load(Firewall.CLAIM));
  }

  private void repeat(Consumer<Applied> job) {
    var _ =
        timers.scheduleWithFixedDelay(
            () -> Optional.ofNullable(applied).ifPresent(job),
            PAUSE.toMillis(),
            PAUSE.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private void probe(Applied last) {
    boolean wasIsolated = isolation().isPresent();
    brokenPaths = probes.round(last.overlay(), last.links().mtu());
    isolation()
        .filter(_ -> !wasIsolated)
        .ifPresent(why -> LOG.atWarn().log("on this machine, " + why));
  }

  /** If the paths to all peers are broken, the cause is probably here. */
  Optional<String> isolation() {
    SortedMap<String, PathFault> broken = brokenPaths;
    return Optional.ofNullable(applied)
        .map(Applied::overlay)
        .filter(overlay ->
            !broken.isEmpty()
                && overlay.peers().stream()
                    .filter(Overlay.Site::hasJoined)
                    .allMatch(peer -> broken.containsKey(peer.instance())))
        .map(overlay ->
            "the paths to all other machines are broken, or those are off: "
                + broken.firstEntry().getValue().explain(overlay.network()));
  }

  Optional<String> resolver() {
    return Optional.ofNullable(applied).map(last -> last.overlay().network().plainResolver());
  }

  Cidr subnet() {
    return subnet;
  }

  SortedMap<String, PathFault> brokenPaths() {
    return brokenPaths;
  }

  boolean serves(Provisions task) {
    return (task.address() == null || subnet.contains(task.address()))
        && (task.resolver() == null || resolvers.listensAt(task.resolver()));
  }

  /**
   * Makes the machine agree with the directory. The engine comes last, so names and aliases follow
   * their tasks while it fails.
   *
   * @param audits whether to look for damage, and not only for changes of the plan
   */
  void keep(Directory directory, Overlay overlay, boolean audits)
      throws IOException, InterruptedException {
    NameIndex names = new NameIndex(directory, overlay);
    resolvers.follow(names);
    Links links = Links.wanted(overlay, Kernel.mtuAt(overlay.own().address()));
    Firewall firewall = new Firewall(overlay, bridges, host.nameServers().fallback());
    Applied last = audits ? null : applied;
    Applied next = new Applied(overlay, links, firewall.script());
    if (last == null || !last.script().equals(next.script())) {
      kernel.apply(firewall);
    }
    if (last == null || !last.links().equals(links)) {
      kernel.apply(links);
    }
    resolvers.listen(names.resolvers());
    applied = next;
    if (last == null) {
      bridges = host.provideBridge(subnet, links.mtu());
      kernel.allowHairpin();
      keep(directory, overlay, false);
    }
  }

  private void load(String script) {
    try {
      kernel.load(script);
    } catch (IOException flushed) {
      LOG.atDebug().setCause(flushed).log("the network's table is missing");
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    timers.shutdownNow();
    load(Firewall.RESIGNATION);
    resolvers.close();
    probes.close();
  }
}
