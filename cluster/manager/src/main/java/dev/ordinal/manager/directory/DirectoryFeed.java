package dev.ordinal.manager.directory;

import com.google.common.base.Suppliers;
import dev.ordinal.common.Host;
import dev.ordinal.common.Mailbox;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import dev.ordinal.manager.protocol.Frame;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Keeps the directory of one cluster on its own thread. An agent gets all of it when it subscribes,
 * and then only the changes. Each message is encoded once for all agents.
 */
final class DirectoryFeed {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryFeed.class);
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  /** Changes within this time share a message. */
  private static final Duration GATHERING = Duration.ofMillis(100);

  private static final Duration GATHERING_MAX = Duration.ofSeconds(1);
  private static final int PAUSE_PER_PASS = 4;

  /** Time alone frees numbers that rest, and a failed pass is repeated. */
  private static final Duration UPKEEP_PAUSE = Duration.ofSeconds(10);

  private final ClusterStore store;
  private final String cluster;
  private final Mailbox<Boolean> wakes;

  /** The key prefixes whose entries may have changed. */
  private final SortedSet<String> outdated = new TreeSet<>();

  /** The subscribers, and whether each has the directory. */
  private final Map<Directories.Subscriber, Boolean> subscribers = new LinkedHashMap<>();

  private Directory directory = Directory.EMPTY;

  /** The message with the whole directory. It is encoded when an agent first needs it. */
  private Supplier<String> whole = encoder(Directory.EMPTY);

  DirectoryFeed(ClusterStore store, String cluster) {
    this.store = store;
    this.cluster = cluster;
    this.wakes = new Mailbox<>(store.host(), 1);
  }

  /** Notes that the entries with this key prefix may have changed. */
  void outdate(String prefix) {
    synchronized (outdated) {
      outdated.add(prefix);
    }
    wakes.offer(true);
  }

  void outdateAll() {
    synchronized (outdated) {
      outdate(Listed.OF_CLUSTER);
      outdate(Listed.OF_SERVICES);
    }
  }

  synchronized void subscribe(Directories.Subscriber agent) {
    subscribers.put(agent, false);
    wakes.offer(true);
  }

  synchronized void unsubscribe(Directories.Subscriber agent) {
    subscribers.remove(agent);
  }

  /** Runs until it is interrupted. */
  void run() {
    Host host = store.host();
    long upkeepNanos = host.nanoTime();
    outdateAll();
    try {
      while (true) {
        Boolean _ = wakes.poll(UPKEEP_PAUSE);
        if (host.nanoTime() - upkeepNanos >= UPKEEP_PAUSE.toNanos()) {
          upkeepNanos = host.nanoTime();
          outdate(Listed.OF_CLUSTER);
        }
        long began = host.nanoTime();
        host.sleep(pass() ? gathering(host.nanoTime() - began) : UPKEEP_PAUSE);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    }
  }

  /** A long pass earns a longer pause, so that many joining machines share each pass. */
  private static Duration gathering(long passNanos) {
    return Duration.ofNanos(
        Math.clamp(PAUSE_PER_PASS * passNanos, GATHERING.toNanos(), GATHERING_MAX.toNanos()));
  }

  private boolean pass() {
    SortedSet<String> due;
    synchronized (outdated) {
      due = new TreeSet<>(outdated);
      outdated.clear();
    }
    try {
      // Names go on changing while the store is too full for the upkeep.
      send(directory.changesTo(read(due)), due.contains(Listed.OF_CLUSTER));
      if (due.contains(Listed.OF_CLUSTER)) {
        new FeatureUpkeep(store, cluster).run();
      }
      return true;
    } catch (RuntimeException failure) {
      if (!Thread.currentThread().isInterrupted()) {
        LOG.atWarn()
            .addKeyValue("cluster", cluster)
            .setCause(failure)
            .log("the network of a cluster cannot be updated; trying again");
      }
      outdateAll();
      return false;
    }
  }

  private SortedMap<String, List<Listed>> read(SortedSet<String> due) {
    DirectoryEntries entries = new DirectoryEntries(store.latest(), cluster);
    SortedMap<String, List<Listed>> parts = new TreeMap<>();
    for (String prefix : due) {
      if (prefix.equals(Listed.OF_CLUSTER)) {
        parts.put(prefix, entries.ofCluster());
      } else if (prefix.equals(Listed.OF_SERVICES)) {
        parts.put(
            prefix,
            entries
                .seen()
                .services(cluster)
                .flatMap(each -> entries.ofService(each.serviceName()).stream())
                .toList());
      } else if (!due.contains(Listed.OF_SERVICES)) {
        parts.put(
            prefix,
            entries.ofService(prefix.substring(Listed.OF_SERVICES.length(), prefix.length() - 1)));
      }
    }
    return parts;
  }

  private synchronized void send(Directory.Update changes, boolean hasClusterChanged) {
    if (!changes.isEmpty()) {
      directory = directory.after(changes);
      whole = encoder(directory);
    }
    String some = frame(changes);

    subscribers.forEach((agent, isCurrent) -> {
      if (!isCurrent || !changes.isEmpty()) {
        agent.link().accept(isCurrent ? some : whole.get());
      }
      if (hasClusterChanged) {
        agent.retry().run();
      }
    });
    subscribers.replaceAll((_, _) -> true);
  }

  private static Supplier<String> encoder(Directory directory) {
    return Suppliers.memoize(() -> frame(directory.whole()));
  }

  private static String frame(Directory.Update update) {
    return MAPPER.writeValueAsString(new Frame<>(Directory.Update.TYPE, update));
  }
}
