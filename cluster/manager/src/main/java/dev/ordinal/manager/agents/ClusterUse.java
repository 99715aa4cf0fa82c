package dev.ordinal.manager.agents;

import dev.ordinal.common.Host;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ManagerRow;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.channel.TaskUsage;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins the samples of this manager's agents with those of the other managers. It fetches theirs in
 * the background while somebody keeps asking, so a first answer lacks them. Thread-safe.
 */
public final class ClusterUse implements LiveUse {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterUse.class);
  private static final Duration REFRESH = TaskUsage.Samples.PAUSE.dividedBy(2);

  private final ClusterStore store;
  private final Host host;
  private final AgentChannels agents;
  private final Peers peers;
  private final Map<Source, Answer> answers = new HashMap<>();
  private final Set<Source> asking = new HashSet<>();

  /** Asks another manager for the samples of its own agents. */
  public interface Peers {
    Map<String, TaskUsage> ask(ManagerRow peer, Scope scope)
        throws IOException, InterruptedException;
  }

  private record Source(String manager, Scope scope) {}

  private record Answer(long askedNanos, Map<String, TaskUsage> tasks) {}

  public ClusterUse(ClusterStore store, AgentChannels agents, Peers peers) {
    this.store = store;
    this.host = store.host();
    this.agents = agents;
    this.peers = peers;
  }

  @Override
  public Map<String, TaskUsage> of(Scope scope) {
    Catalog seen = store.latest();
    Map<String, TaskUsage> all = new HashMap<>();
    ManagerRow.all(seen)
        .filter(row -> !agents.peers().isThis(row.id()))
        .forEach(peer -> all.putAll(known(peer, scope)));
    all.putAll(agents.sessions().use(scope));
    return all;
  }

  private synchronized Map<String, TaskUsage> known(ManagerRow peer, Scope scope) {
    long now = host.nanoTime();
    answers.values().removeIf(each -> now - each.askedNanos > TaskUsage.Samples.AGE_MAX.toNanos());
    Source source = new Source(peer.id(), scope);
    Answer last = answers.get(source);
    if ((last == null || now - last.askedNanos >= REFRESH.toNanos()) && asking.add(source)) {
      var _ = host.start("use", Thread.ofVirtual().factory(), () -> fetch(peer, source));
    }
    return last == null ? Map.of() : last.tasks;
  }

  private void fetch(ManagerRow peer, Source source) {
    try {
      Answer answer = new Answer(host.nanoTime(), peers.ask(peer, source.scope));
      synchronized (this) {
        answers.put(source, answer);
      }
    } catch (IOException | RuntimeException failure) {
      LOG.atWarn()
          .addKeyValue("manager", peer.url())
          .addKeyValue("cause", failure.getMessage())
          .log("the use of the tasks at another manager is unknown; check its --advertise");
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    } finally {
      synchronized (this) {
        asking.remove(source);
      }
    }
  }
}
