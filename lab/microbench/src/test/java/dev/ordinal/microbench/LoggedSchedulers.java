package dev.ordinal.microbench;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.ordinal.bench.load.RandomRows;
import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.CompetingScheduler;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.placement.PlacementTally;
import dev.ordinal.bench.placement.Resources;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The schedulers of {@code bench compare}, which commit to a {@link WorkloadLog} in one thread.
 * Each run writes one slot.
 */
final class LoggedSchedulers implements Runnable {
  private static final String POOLS = "pool/";

  /** A slot of a loaded store has one to three batches of placements. */
  private static final int SLOT_BATCHES_MAX = 3;

  private final WorkloadLog log;
  private final ClusterTrace trace = ClusterTrace.builtIn();
  private final Resources[] free = trace.nodes().toArray(Resources[]::new);
  private final Map<Resources, Amounts> amounts = new HashMap<>();
  private final List<CompetingScheduler> schedulers = new ArrayList<>();
  private final Queue<Sent> sent = new ArrayDeque<>();
  private final SplittableRandom random = new SplittableRandom(1);

  private record Sent(
      int scheduler,
      Decision decision,
      Command command,
      CompletableFuture<PlacementStore.Answer> answer) {}

  LoggedSchedulers(WorkloadLog log, int count, int batch) {
    this.log = log;
    List<Operation> pools = new ArrayList<>();
    for (int node = 0; node < free.length; node++) {
      pools.add(new Operation.CreatePool(pool(node), amounts(free[node]), true));
    }
    var _ = log.setUp(new Command.Submit(Transaction.blind(pools)));
    var run =
        new CompetingScheduler.Run(
            new Scenario(trace, false),
            List.of(),
            count,
            batch,
            new AtomicLong()::incrementAndGet,
            new RandomRows(1, 256, 1)::value,
            new PlacementTally());
    for (int i = 0; i < count; i++) {
      schedulers.add(new CompetingScheduler(run, i, new Connection(i, log.openSession(i + 1))));
    }
    for (CompetingScheduler scheduler : schedulers) {
      var _ = scheduler.round();
    }
  }

  @Override
  public void run() {
    int count = Math.min(sent.size(), 1 + random.nextInt(SLOT_BATCHES_MAX));
    List<Sent> slot = Stream.generate(sent::remove).limit(count).toList();
    List<Outcome> outcomes =
        log.apply(slot.stream().map(each -> log.stamped(each.command(), 0)).toList());
    List<List<Binding>> placed = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      placed.add(book(slot.get(i).decision(), outcomes.get(i)));
    }
    log.write(placed.stream().mapToInt(List::size).sum());
    for (int i = 0; i < count; i++) {
      CompetingScheduler scheduler = schedulers.get(slot.get(i).scheduler());
      for (int node = 0; node < free.length; node++) {
        scheduler.measured(node, free[node]);
      }
      slot.get(i).answer().complete(new PlacementStore.Answer(placed.get(i), 0));
      var _ = scheduler.round();
    }
  }

  /** Follows an outcome in {@link #free}, and returns its placements. */
  private List<Binding> book(Decision decision, Outcome outcome) {
    if (!(outcome instanceof Outcome.Committed(_, List<GroupOutcome> groups))) {
      return List.of();
    }
    for (Binding end : decision.ends()) {
      free[end.node()] = free[end.node()].plus(trace.need(end.task()));
    }
    List<Binding> placed = new ArrayList<>();
    int first = groups.size() - decision.choices().size();
    for (int i = 0; i < decision.choices().size(); i++) {
      if (groups.get(first + i) instanceof GroupOutcome.Accepted(_, var placements)) {
        String pool = new String(placements.getFirst().pools().getFirst().bytes(), US_ASCII);
        int node = Integer.parseInt(pool.substring(POOLS.length()));
        long task = decision.choices().get(i).task();
        free[node] = free[node].minus(trace.need(task));
        placed.add(new Binding(node, task));
      }
    }
    return Collections.unmodifiableList(placed);
  }

  private static Key pool(int node) {
    return Key.of(POOLS + node);
  }

  private static Key task(long number) {
    return Key.of("pooled/" + number);
  }

  private Amounts amounts(Resources resources) {
    return amounts.computeIfAbsent(
        resources,
        of ->
            Amounts.of(
                "cpu=" + of.cpuMilli() + " gpu=" + of.gpuMilli() + " memory=" + of.memoryMib()));
  }

  /** The groups that the benchmark's client sends for a decision. */
  private List<Group> groups(Decision decision) {
    List<Group> groups = new ArrayList<>();
    if (!decision.ends().isEmpty()) {
      groups.add(
          Group.of(
              decision.ends().stream()
                  .map(end -> new Operation.Delete(task(end.task()), true))
                  .toArray(Operation[]::new)));
    }
    for (Decision.Choice choice : decision.choices()) {
      List<Key> candidates = choice.nodes().stream().map(LoggedSchedulers::pool).toList();
      List<Demand> demands = List.of(new Demand(amounts(trace.need(choice.task())), candidates));
      Value row = Value.wrap(choice.row().toBytes());
      groups.add(
          Group.of(new Operation.Put(task(choice.task()), row, true, Tenure.FOREVER, demands)));
    }
    return groups;
  }

  /** Queues the decisions of one scheduler. The pools exist, and {@link #run} reports them. */
  private final class Connection implements PlacementStore {
    private final int scheduler;
    private final long session;
    private long sequence;

    Connection(int scheduler, long session) {
      this.scheduler = scheduler;
      this.session = session;
    }

    @Override
    public CompletableFuture<Answer> commit(Decision decision) {
      sequence++;
      Origin origin = new Origin(session, sequence, sequence - 1);
      Transaction transaction =
          new Transaction(origin, null, Mode.KEYS, Policy.INCREMENTAL, groups(decision), List.of());
      CompletableFuture<Answer> answer = new CompletableFuture<>();
      sent.add(new Sent(scheduler, decision, new Command.Submit(transaction), answer));
      return answer;
    }

    @Override
    public void follow(Listener listener) {}

    @Override
    public void createNodes() {}

    @Override
    public List<Binding> list() {
      return List.of();
    }

    @Override
    public void close() {}
  }
}
