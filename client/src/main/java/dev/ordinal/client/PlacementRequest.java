package dev.ordinal.client;

import dev.ordinal.client.internal.placer.MachineList;
import dev.ordinal.client.internal.placer.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A task for a {@link Placer}: its row, its size, and where it may run. Immutable; each option
 * returns a copy.
 *
 * <pre>{@code
 * PlacementRequest.of(Key.of("task/train"), Value.of("torch"), Amounts.of("cpu", 8))
 *     .matching("zone=a|b,!spot")
 *     .strategy(Strategy.pack())
 *     .alsoOnMachine(MachineDemand.devices("gpu/{name}/", Amounts.of("shares", 1000)))
 *     .under("run/{name}/");
 * }</pre>
 *
 * <p>In a <em>template</em>, <code>{machine}</code> stands for the chosen machine's key, <code>
 * {name}</code> for the rest of that key after the placer's prefix, and <code>{label:NAME}</code>
 * for the value of its label. Two opening braces stand for one. An opening brace before anything
 * but a lowercase letter stands for itself, so JSON needs no escaping.
 */
public final class PlacementRequest {
  private static final Options DEFAULTS = new Options();

  private final Key key;
  private final Value value;
  private final Amounts size;
  private final Options options;

  /** Only {@link #with} changes them, before it publishes them. */
  private static final class Options {
    String selector = "";
    Strategy strategy = Strategy.random();
    @Nullable MachineList machines;
    @Nullable Predicate<Key> filter;
    @Nullable ToDoubleBiFunction<Key, Pool> ranking;
    List<Demand> sharedDemands = List.of();
    List<MachineDemand> machineDemands = List.of();
    String rowPrefix = "";
    @Nullable Value valueTemplate;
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
    return new PlacementRequest(key, value, size, DEFAULTS);
  }

  /**
   * Allows only the machines whose labels match {@code selector}, and all earlier selectors. Its
   * terms stand between commas, and must all hold: {@code zone=a}, {@code zone=a|b}, {@code
   * zone!=a|b}, {@code gpu} (it has the label), and {@code !gpu}. An empty selector allows all.
   */
  public PlacementRequest matching(String selector) {
    String comma = options.selector.isEmpty() || selector.isEmpty() ? "" : ",";
    return with(next -> next.selector += comma + selector);
  }

  /** Allows only {@code machines}. After an earlier call, it allows those that both name. */
  public PlacementRequest on(Key... machines) {
    List<Key> allowed = new ArrayList<>(List.of(machines));
    if (options.machines != null) {
      allowed.retainAll(Set.copyOf(options.machines.keys()));
    }
    return with(next -> next.machines = MachineList.of(allowed));
  }

  /** Sets how to choose among the machines that fit. The default is {@link Strategy#random}. */
  public PlacementRequest strategy(Strategy strategy) {
    return with(next -> next.strategy = strategy);
  }

  /**
   * Allows only the machines whose keys pass {@code filter}, and all earlier filters. The client
   * asks it once about each machine, also about those that appear while the task waits. Prefer
   * {@link #matching} or {@link #on}, which cost far less.
   */
  public PlacementRequest where(Predicate<Key> filter) {
    return with(next -> next.filter = next.filter == null ? filter : next.filter.and(filter));
  }

  /**
   * Prefers the machines with the lowest rank, and chooses at random among equals. The client ranks
   * the machines that fit when the call is made, and each pool includes the ranked tasks that are
   * under way. If the best 16 cannot take the task, the {@link #strategy} chooses. Prefer a
   * strategy alone, which costs far less.
   */
  public PlacementRequest rankedBy(ToDoubleBiFunction<Key, Pool> ranking) {
    return with(next -> next.ranking = ranking);
  }

  /** Adds an ordinary or exclusive demand that is the same on every machine, such as a quota's. */
  public PlacementRequest also(Demand demand) {
    return with(next -> next.sharedDemands = plus(next.sharedDemands, demand));
  }

  /** Adds a demand that depends on the machine, such as that for a GPU or a port. */
  public PlacementRequest alsoOnMachine(MachineDemand demand) {
    return with(next -> next.machineDemands = plus(next.machineDemands, demand));
  }

  /**
   * Begins the row's key with a template, so that an agent can follow its machine's tasks. With
   * <code>run/{name}/</code>, the row of {@code task/web} on {@code node/n1} is {@code
   * run/n1/task/web}. The row holds the task's key as an {@linkplain Demand#exclusive(List)
   * exclusive name}, so the task cannot be placed twice, and {@link Operation#deleteHolders} of
   * that key ends it wherever it runs.
   */
  public PlacementRequest under(String rowPrefixTemplate) {
    return with(next -> next.rowPrefix = rowPrefixTemplate);
  }

  /** Makes the row's value from a template, in place of the value that {@link #of} was given. */
  public PlacementRequest valueTemplate(String template) {
    return with(next -> next.valueTemplate = Value.of(template));
  }

  /**
   * Places the task only if {@code guard} holds then, for example if its job still exists. A
   * waiting call ends when a guard fails.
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
    next.selector = options.selector;
    next.strategy = options.strategy;
    next.machines = options.machines;
    next.filter = options.filter;
    next.ranking = options.ranking;
    next.sharedDemands = options.sharedDemands;
    next.machineDemands = options.machineDemands;
    next.rowPrefix = options.rowPrefix;
    next.valueTemplate = options.valueTemplate;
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

  /** The task's key, which is also that of its row, unless that is {@link #under} a prefix. */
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
        options.valueTemplate == null ? value : options.valueTemplate,
        options.valueTemplate != null,
        options.rowPrefix,
        size,
        options.selector,
        options.strategy,
        options.machines,
        options.filter,
        options.ranking,
        options.sharedDemands,
        options.machineDemands,
        options.guards,
        options.writes,
        options.tenure);
  }

  @Override
  public String toString() {
    return "PlacementRequest[key=" + key + ", size=" + size + "]";
  }
}
