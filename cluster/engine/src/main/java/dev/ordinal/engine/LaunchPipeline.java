package dev.ordinal.engine;

import com.google.common.collect.Sets;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Outcome;
import dev.ordinal.engine.commit.ItemWrites;
import dev.ordinal.engine.commit.LaunchTransaction;
import dev.ordinal.engine.planning.AssumedFleet;
import dev.ordinal.engine.planning.ItemPlanner;
import dev.ordinal.engine.work.EngineSettings;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Fleet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * This state machine turns work items into transactions. It has no thread and does no I/O. Its
 * caller gives it catalogs and outcomes, and sends its transactions. The same calls give the same
 * transactions, if the planner's clock and random numbers are the same.
 *
 * <p>Items are planned in the order of their submission. A refused item is planned again, before
 * newer ones, once the catalog shows what refused it. An item waits if an item in flight writes one
 * of its rows. The items behind it wait too.
 */
public final class LaunchPipeline {
  private final EngineSettings settings;
  private final ItemPlanner planner;
  private final AssumedFleet assumed;
  private final Output output;
  private final Queue<Entry> waiting = new PriorityQueue<>(Comparator.comparingLong(Entry::number));

  /** A transaction stays here until the catalog shows its outcome. The oldest is first. */
  private final Deque<Batch> inFlight = new ArrayDeque<>();

  private Batch open;
  private long submitted;

  /** Takes the decisions of a pipeline. It must not call the pipeline. */
  public interface Output {
    /**
     * The caller must commit this transaction, and pass its outcome to {@link
     * LaunchPipeline#answered}.
     */
    void send(LaunchTransaction transaction);

    /** The item with this number has its result. */
    void ended(long number, ItemResult result);
  }

  private record Entry(long number, WorkItem item, int attempts) {}

  /** A batch is a transaction with its items. */
  private static final class Batch {
    final LaunchTransaction transaction;
    final List<Entry> entries = new ArrayList<>();
    final List<Entry> refused = new ArrayList<>();
    final List<Task> placed = new ArrayList<>();
    int tasks;

    /** The store judged the transaction at this order ID. */
    long judgedAt = Long.MAX_VALUE;

    Batch(EngineSettings settings) {
      boolean isJournal = settings.detection() == EngineSettings.Detection.JOURNAL;
      this.transaction =
          new LaunchTransaction(isJournal ? Mode.JOURNAL : Mode.KEYS, settings.allOrNone());
    }
  }

  public LaunchPipeline(ItemPlanner planner, Catalog seen, Output output) {
    this.settings = planner.settings();
    this.planner = planner;
    this.assumed = new AssumedFleet(seen, planner.cluster());
    this.output = output;
    this.open = new Batch(settings);
  }

  /** Queues an item, and returns its number. Numbers count from 0. */
  public long submit(WorkItem item) {
    waiting.add(new Entry(submitted, item, 0));
    return submitted++;
  }

  /** Plans queued items until none is left, or the next one must wait. Sends full batches. */
  public void plan() {
    while (!waiting.isEmpty() && hasWindow() && plan(waiting.element())) {
      waiting.remove();
      if (open.tasks >= settings.batch()) {
        flush();
      }
    }
  }

  /** Returns false if the item must wait for a transaction in flight. */
  private boolean plan(Entry entry) {
    ItemPlanner.Plan planned = planner.plan(entry.item(), entry.attempts(), assumed);
    ItemWrites writes = planned.writes();
    if (entry.attempts() == 0 && isTooLarge(planned)) {
      waiting.remove();
      throw new ItemTooLargeException(entry.item());
    }
    int tasks = Math.max(1, writes.launches().size());
    if (planned.end() == null
        && (open.tasks + tasks > settings.batch() || !open.transaction.hasRoomFor(writes))) {
      flush();
    }
    if (!hasWindow() || mustWait(writes)) {
      flush();
      return false;
    } else if (planned.end() != null) {
      output.ended(entry.number(), planned.end());
      return true;
    }
    assumed.assume(writes.launches(), planned.used());
    open.transaction.add(writes);
    open.entries.add(new Entry(entry.number(), entry.item(), entry.attempts() + 1));
    open.tasks += tasks;
    return true;
  }

  private static boolean isTooLarge(ItemPlanner.Plan planned) {
    return planned.end() == null && !planned.writes().fitsIntoTransaction();
  }

  private boolean mustWait(ItemWrites writes) {
    for (Batch batch : inFlight) {
      if (batch.transaction.changesRowsOf(writes) || batch.transaction.changesTasksReadBy(writes)) {
        return true;
      }
    }
    return open.transaction.changesRowsOf(writes);
  }

  private boolean hasWindow() {
    return inFlight.size() < settings.window();
  }

  /** Sends the planned items, even if they do not fill a batch. */
  public void flush() {
    if (!open.entries.isEmpty()) {
      Batch batch = open;
      open = new Batch(settings);
      inFlight.add(batch);
      output.send(batch.transaction);
    }
  }

  /** See {@link Round#leaveToOthers}. */
  public Optional<ItemResult> leaveToOthers(WorkItem item) {
    ItemPlanner.Plan planned = planner.plan(item, 0, assumed);
    if (isTooLarge(planned)) {
      throw new ItemTooLargeException(item);
    }
    assumed.assume(planned.writes().launches(), planned.used());
    return Optional.ofNullable(planned.end());
  }

  /**
   * Takes the outcome of a transaction. Outcomes may come in any order.
   *
   * @throws dev.ordinal.manager.model.EcsException if the store has not judged it. The pipeline is
   *     unusable then
   */
  public void answered(LaunchTransaction transaction, Outcome outcome) {
    Batch batch =
        inFlight.stream()
            .filter(each -> each.transaction.equals(transaction))
            .findFirst()
            .orElseThrow();
    batch.judgedAt = LaunchTransaction.judgedAt(outcome);
    List<Optional<List<Task>>> placed = transaction.placed(outcome);
    countConflicts(transaction, placed);
    Set<String> archived = LaunchTransaction.archivedIds(outcome);
    for (int index = 0; index < placed.size(); index++) {
      Entry entry = batch.entries.get(index);
      Optional<List<Task>> tasks = placed.get(index);
      if (tasks.isPresent()) {
        batch.placed.addAll(tasks.get());
        output.ended(
            entry.number(),
            new ItemResult.Committed(entry.item(), entry.attempts(), tasks.get(), batch.judgedAt));
      } else if (entry.item().tasks().stream().anyMatch(task -> archived.contains(task.id()))) {
        output.ended(entry.number(), new ItemResult.Obsolete(entry.item(), entry.attempts()));
      } else if (entry.attempts() < settings.attemptsMax()) {
        batch.refused.add(entry);
      } else {
        output.ended(entry.number(), new ItemResult.Contended(entry.item(), entry.attempts()));
      }
    }
    retire();
  }

  private void countConflicts(LaunchTransaction transaction, List<Optional<List<Task>>> placed) {
    Set<Task> stored = Sets.newIdentityHashSet();
    placed.forEach(tasks -> tasks.ifPresent(stored::addAll));
    for (Launch launch : transaction.launches()) {
      planner.recordConflict(!stored.contains(launch.places().getFirst()));
    }
  }

  /** Plans on {@code seen} from now on, if it is newer than the last catalog. */
  public void observe(Catalog seen) {
    if (seen.order() > assumed.seen().order()) {
      assumed.follow(seen);
      retire();
    }
  }

  private void retire() {
    while (!inFlight.isEmpty() && inFlight.element().judgedAt <= assumed.seen().order()) {
      Batch batch = inFlight.remove();
      batch.transaction.launches().forEach(assumed::forget);
      batch.placed.forEach(assumed::recordOwn);
      waiting.addAll(batch.refused);
    }
  }

  /** Returns the instances, with all planned tasks. */
  public Fleet fleet() {
    return assumed.fleetFor(null);
  }

  /** Returns whether an item waits to be planned. */
  boolean hasQueue() {
    return !waiting.isEmpty();
  }

  /** Returns whether every item has its result, and the catalog shows them all. */
  public boolean isIdle() {
    return waiting.isEmpty() && open.entries.isEmpty() && inFlight.isEmpty();
  }

  /**
   * Returns the order ID that the catalog must reach next. It is empty until the oldest transaction
   * in flight is answered.
   */
  OptionalLong awaitedOrder() {
    Batch oldest = inFlight.peek();
    return oldest == null || oldest.judgedAt == Long.MAX_VALUE
        ? OptionalLong.empty()
        : OptionalLong.of(oldest.judgedAt);
  }
}
