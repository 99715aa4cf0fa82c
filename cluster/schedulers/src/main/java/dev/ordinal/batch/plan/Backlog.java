package dev.ordinal.batch.plan;

import com.google.common.collect.Sets;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The jobs of a cluster, indexed for the {@link QueuePlanner}, with what its earlier passes have
 * found out. A change of a job takes logarithmic time.
 *
 * <p>Invariant: a lane that is not ready can start a job only with the help of an <em>opening</em>,
 * which is an instance that has changed since that lane was tried.
 */
public final class Backlog {
  private final Map<String, Candidate> jobs = new HashMap<>();
  private final SortedMap<String, ShareQueue> shares = new TreeMap<>();
  private final Map<String, Resources> used = new HashMap<>();
  private final Map<Need, Integer> waiting = new LinkedHashMap<>();

  private final Set<String> holders = new TreeSet<>();
  private final Set<String> openings = new TreeSet<>();

  /** The instances as the last pass left them. */
  private @Nullable Fleet planned;

  public Optional<Candidate> job(String name) {
    return Optional.ofNullable(jobs.get(name));
  }

  /** All jobs, including those that have ended, in no order. */
  public Collection<Candidate> jobs() {
    return Collections.unmodifiableCollection(jobs.values());
  }

  /** Adds a job, or replaces the one with its name. */
  public void put(Candidate job) {
    remove(job.name());
    jobs.put(job.name(), job);
    count(job, 1);
    if (job.waiting() > 0) {
      shares.computeIfAbsent(job.share(), _ -> new ShareQueue()).add(key(job), job);
    }
  }

  public void remove(String name) {
    Candidate job = jobs.remove(name);
    if (job == null) {
      return;
    }
    count(job, -1);
    if (job.waiting() > 0) {
      ShareQueue share = Objects.requireNonNull(shares.get(job.share()));
      share.remove(key(job), job);
      if (share.isEmpty()) {
        shares.remove(job.share());
      }
    }
  }

  private Lane.Key key(Candidate job) {
    boolean isSpecial = job.isRestarting() || holders.contains(job.name());
    return new Lane.Key(
        job.entitlement(),
        job.demands(),
        job.together(),
        job.endMillis(new Moment(0)),
        isSpecial ? job.name() : null);
  }

  private void count(Candidate job, int sign) {
    int tasks = job.job().isOver() ? 0 : sign * job.state().present();
    if (tasks != 0) {
      used.put(job.share(), used(job.share()).plus(Resources.of(job.need()).times(tasks)));
      used.remove(job.share(), Resources.NONE);
    }
    if (job.waiting() > 0) {
      add(waiting, job.need(), sign * job.waiting());
    }
  }

  private static <K> void add(Map<K, Integer> counts, K key, int more) {
    if (counts.merge(key, more, Integer::sum) == 0) {
      counts.remove(key);
    }
  }

  /** The shares in which a job waits, by name. */
  SortedMap<String, ShareQueue> shares() {
    return shares;
  }

  Resources used(String share) {
    return used.getOrDefault(share, Resources.NONE);
  }

  /** How many tasks wait, by their need. */
  Map<Need, Integer> waiting() {
    return waiting;
  }

  /** Begins a pass, and returns the openings by ID. */
  Map<String, Instance> begin(ClusterView view) {
    for (String name : Sets.symmetricDifference(holders, view.holders()).immutableCopy()) {
      Optional<Candidate> job = job(name);
      remove(name);
      if (!holders.remove(name)) {
        holders.add(name);
      }
      job.ifPresent(this::put);
    }
    if (planned != null) {
      planned.compare(view.instances(), _ -> {}, changed -> openings.add(changed.id()));
    }
    Map<String, Instance> useful = new LinkedHashMap<>();
    for (String id : openings) {
      view.instances()
          .instance(id)
          .filter(instance -> shares.values().stream().anyMatch(share -> share.canUse(instance)))
          .ifPresent(instance -> useful.put(id, instance));
    }
    openings.retainAll(useful.keySet());
    return useful;
  }

  /**
   * Ends a pass.
   *
   * @param changed the instances on which it placed tasks
   * @param isComplete whether every lane had its chance
   */
  void end(Fleet after, Collection<String> changed, boolean isComplete) {
    planned = after;
    if (isComplete) {
      openings.clear();
    }
    openings.addAll(changed);
  }

  /**
   * Gives hopeless lanes another chance after the instances have changed. {@code empty} has them
   * without tasks.
   */
  public void reconsider(Supplier<List<Instance>> empty) {
    shares.values().stream()
        .filter(each -> each.lanes(Lane.State.HOPELESS).next(null) != null)
        .forEach(each -> each.reconsider(empty.get()));
  }
}
