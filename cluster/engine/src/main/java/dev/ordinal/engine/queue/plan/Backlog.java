package dev.ordinal.engine.queue.plan;

import com.google.common.collect.Sets;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Collection;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backlog indexes the waiting work of one queue for the {@link QueuePlanner}, and keeps what
 * earlier passes have found out. A change of the work takes logarithmic time.
 *
 * <p>Invariant: a lane that is not ready can start work only with the help of an instance that has
 * changed since that lane was tried.
 */
public final class Backlog {
  private final Map<String, Entry> entries = new HashMap<>();
  private final SortedMap<String, ShareQueue> shares = new TreeMap<>();
  private final Map<Need, Integer> sizes = new LinkedHashMap<>();
  private final Set<String> holders = new TreeSet<>();
  private final Set<String> changedInstances = new TreeSet<>();
  private int stopping;
  private long version;

  /** The instances as the last pass left them. */
  private @Nullable Fleet planned;

  /**
   * An entry holds work, and how its tasks are placed.
   *
   * @param rules with the group and the strategies
   * @param definition the ARN by which instances with recent failures are avoided
   * @param stopping how many earlier tasks must stop before any starts
   * @param instances the ID for each task of a start, if a policy has chosen them
   */
  public record Entry(
      WaitingWork work, Rules rules, String definition, int stopping, List<String> instances) {
    public Entry(WaitingWork work, Rules rules, String definition, int stopping) {
      this(work, rules, definition, stopping, List.of());
    }

    /** Returns it as it is when its earlier tasks have stopped. */
    public Entry afterStops() {
      return new Entry(work, rules, definition, 0, instances);
    }
  }

  /** Returns whether it has work, and none of that waits for its earlier tasks to stop. */
  public boolean wantsRoomThroughout() {
    return !entries.isEmpty() && stopping == 0;
  }

  /**
   * Returns a number that grows with each change that can matter to a pass. New work behind equal
   * work that does not fit cannot.
   */
  public long version() {
    return version;
  }

  public boolean has(String owner) {
    return entries.containsKey(owner);
  }

  /** Returns the work of an owner, if it waits. */
  public Optional<WaitingWork> work(String owner) {
    return Optional.ofNullable(entries.get(owner)).map(Entry::work);
  }

  Entry entry(WaitingWork work) {
    return Objects.requireNonNull(entries.get(work.owner()));
  }

  /** Adds work, or replaces that of its owner. */
  public void put(Entry entry) {
    WaitingWork work = entry.work;
    remove(work.owner());
    entries.put(work.owner(), entry);
    stopping += entry.stopping;
    sizes.merge(work.shape().need(), work.tasks(), Integer::sum);
    Lane lane = shares.computeIfAbsent(work.share(), _ -> new ShareQueue()).add(key(entry), work);
    if (lane.state() == Lane.State.READY || lane.first().owner().equals(work.owner())) {
      version++;
    }
  }

  public void remove(String owner) {
    Entry entry = entries.remove(owner);
    if (entry == null) {
      return;
    }

    WaitingWork work = entry.work;
    sizes.merge(work.shape().need(), -work.tasks(), Integer::sum);
    sizes.remove(work.shape().need(), 0);
    stopping -= entry.stopping;
    version++;
    ShareQueue share = Objects.requireNonNull(shares.get(work.share()));
    share.remove(key(entry), work);
    if (share.isEmpty()) {
      shares.remove(work.share());
    }
  }

  private Lane.Key key(Entry entry) {
    String owner = entry.work.owner();
    return new Lane.Key(
        entry.work.shape(), entry.stopping > 0 || holders.contains(owner) ? owner : null);
  }

  /** Returns the shares in which work waits. */
  Collection<ShareQueue> shares() {
    return shares.values();
  }

  /** Returns how many tasks wait, by their need. */
  Map<Need, Integer> sizes() {
    return sizes;
  }

  /** Returns the head of the queue. It visits few lanes, however many there are. */
  public QueueHead head(boolean backfill) {
    int first = QueueHead.shapesOfEach(shares.size());
    Stream<WaitingWork> work =
        shares.values().stream()
            .flatMap(share -> Stream.of(Lane.State.values()).map(share::lanes))
            .flatMap(lanes -> lanes.firstAndSmallest(first).stream())
            .map(lane -> lane.first().withTasks(lane.tasks()));
    Predicate<WaitingWork> wantsRoom = each -> entry(each).stopping == 0;
    return QueueHead.of(
        (backfill ? work.filter(wantsRoom) : work.sorted(QueueOrder.IN_SHARE).takeWhile(wantsRoom))
            .toList(),
        backfill);
  }

  /** Begins a pass, and returns the changed instances that a blocked lane can use, by ID. */
  Map<String, Instance> begin(Fleet instances, Set<String> presentHolders) {
    for (String owner : Sets.symmetricDifference(holders, presentHolders).immutableCopy()) {
      Optional<Entry> entry = Optional.ofNullable(entries.get(owner));
      remove(owner);
      if (!holders.remove(owner)) {
        holders.add(owner);
      }
      entry.ifPresent(this::put);
    }
    if (planned != null) {
      planned.compare(instances, _ -> {}, changed -> changedInstances.add(changed.id()));
    }

    Map<String, Instance> useful = new LinkedHashMap<>();
    for (String id : changedInstances) {
      instances
          .instance(id)
          .filter(instance -> shares.values().stream().anyMatch(share -> share.canUse(instance)))
          .ifPresent(instance -> useful.put(id, instance));
    }
    changedInstances.retainAll(useful.keySet());
    return useful;
  }

  /**
   * Ends a pass.
   *
   * @param used the instances on which it placed tasks
   * @param isComplete whether every lane had its chance
   */
  void end(Fleet after, Collection<String> used, boolean isComplete) {
    planned = after;
    // Work that loses its place to another scheduler needs the instances that it did not choose.
    if (isComplete && used.isEmpty()) {
      changedInstances.clear();
    }
    changedInstances.addAll(used);
  }

  /**
   * Gives infeasible lanes another chance after the instances have changed. {@code empty} has them
   * without tasks.
   */
  public void reconsider(Supplier<List<Instance>> empty) {
    version++;
    shares.values().stream()
        .filter(each -> each.lanes(Lane.State.INFEASIBLE).next(null) != null)
        .forEach(each -> each.reconsider(empty.get()));
  }
}
