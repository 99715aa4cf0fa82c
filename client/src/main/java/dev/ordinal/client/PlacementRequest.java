package dev.ordinal.client;

import dev.ordinal.client.internal.placer.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A task for a {@link Placer}: its row, its size, and where it may run. Immutable; each option
 * returns a copy. Its functions are called often, and must be quick.
 */
public final class PlacementRequest {
  private final Key key;
  private final Value value;
  private final Amounts size;
  private final Options options;

  /** Only {@link #with} changes them, before it publishes them. */
  private static final class Options {
    Predicate<Key> filter = machine -> true;
    @Nullable ToDoubleBiFunction<Key, Pool> ranking;
    List<Demand> sharedDemands = List.of();
    List<Function<Key, Demand>> localDemands = List.of();
    List<Guard> guards = List.of();
    List<Operation> writes = List.of();
    Tenure tenure = Tenure.forever();
  }

  private PlacementRequest(Key key, Value value, Amounts size, Options options) {
    this.key = key;
    this.value = value;
    this.size = size;
    this.options = options;
  }

  /** A task that takes {@code size} of any machine. Its row gets {@code value}, and must be new. */
  public static PlacementRequest of(Key key, Value value, Amounts size) {
    return new PlacementRequest(key, value, size, new Options());
  }

  /** Allows only the machines whose keys pass {@code filter}, and all earlier filters. */
  public PlacementRequest where(Predicate<Key> filter) {
    return with(next -> next.filter = next.filter.and(filter));
  }

  /**
   * Prefers the machines with the lowest rank. Each pool includes the placer's own pending tasks.
   * Without a ranking, and among equal ranks, the choice is random.
   */
  public PlacementRequest rankedBy(ToDoubleBiFunction<Key, Pool> ranking) {
    return with(next -> next.ranking = ranking);
  }

  /** Adds a demand that is the same on every machine, such as that for a quota. */
  public PlacementRequest also(Demand demand) {
    return with(next -> next.sharedDemands = plus(next.sharedDemands, demand));
  }

  /** Adds a demand that depends on the machine's key, such as that for a GPU or a port. */
  public PlacementRequest alsoOnMachine(Function<Key, Demand> demand) {
    return with(next -> next.localDemands = plus(next.localDemands, demand));
  }

  /**
   * Places the task only if {@code guard} holds then, for example if its job still exists. A
   * waiting task is not checked until its next attempt, so cancel it if you know that it is
   * obsolete.
   */
  public PlacementRequest require(Guard guard) {
    return with(next -> next.guards = plus(next.guards, guard));
  }

  /**
   * Commits {@code operation} atomically with the placement, for example to delete the job from a
   * queue. That cannot be undone, so the task stays if it is placed just as its call is cancelled.
   */
  public PlacementRequest writing(Operation operation) {
    return with(next -> next.writes = plus(next.writes, operation));
  }

  /** Gives the row a lease or a time to live. */
  public PlacementRequest tenure(Tenure tenure) {
    return with(next -> next.tenure = tenure);
  }

  private PlacementRequest with(Consumer<Options> change) {
    Options next = new Options();
    next.filter = options.filter;
    next.ranking = options.ranking;
    next.sharedDemands = options.sharedDemands;
    next.localDemands = options.localDemands;
    next.guards = options.guards;
    next.writes = options.writes;
    next.tenure = options.tenure;
    change.accept(next);
    return new PlacementRequest(key, value, size, next);
  }

  private static <T> List<T> plus(List<T> all, T more) {
    List<T> longer = new ArrayList<>(all);
    longer.add(more);
    return List.copyOf(longer);
  }

  /** The key of the task's row. */
  public Key key() {
    return key;
  }

  /** What the task takes of its machine. */
  public Amounts size() {
    return size;
  }

  Task task() {
    return new Task(
        key,
        value,
        size,
        options.filter,
        options.ranking,
        options.sharedDemands,
        options.localDemands,
        options.guards,
        options.writes,
        options.tenure);
  }

  @Override
  public String toString() {
    return "PlacementRequest[key=" + key + ", size=" + size + "]";
  }
}
