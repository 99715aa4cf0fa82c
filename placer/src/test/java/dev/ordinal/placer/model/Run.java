package dev.ordinal.placer.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.Commit;
import dev.ordinal.placer.queue.Answer;
import dev.ordinal.placer.queue.Figures;
import dev.ordinal.placer.rig.Caller;
import dev.ordinal.placer.rig.Leader;
import dev.ordinal.placer.rig.Store;
import dev.ordinal.placer.rig.Wish;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One random history of a small cluster, in which each round and each answer is checked. */
final class Run {
  private static final int STEPS = 50;

  /** A call that can never fit any more learns it within this time. */
  private static final long UPKEEP_MILLIS = 1_000;

  private final Store store = new Store();
  private final Dice dice;
  private final Others others;
  private final RandomOrders orders;
  private final Leader leader;
  private final List<Caller> callers;
  private final NavigableMap<Order, Pending> pending = new TreeMap<>(Order.TURNS);
  private final Map<Answer.Status, Integer> answers;
  private final List<Object> history = new ArrayList<>();

  /** What the model knows of a call without an answer. */
  private static final class Pending {
    final Caller caller;
    final long id;
    final long deadline;
    boolean isWithdrawn;
    boolean hasExisted;
    boolean wasHopeless;
    boolean hadHope;
    @Nullable Cluster judgedOn;

    Pending(Caller caller, long id, long deadline) {
      this.caller = caller;
      this.id = id;
      this.deadline = deadline;
    }
  }

  /** {@code answers} gets the number of each kind. */
  Run(long seed, Map<Answer.Status, Integer> answers) {
    this.answers = answers;
    this.dice = new Dice(new SplittableRandom(seed));
    this.others = new Others(store, dice);
    this.orders = new RandomOrders(dice);
    others.createCluster();
    this.leader = new Leader(store, seed, 256 << 20);
    this.callers = List.of(leader.connect("ann"), leader.connect("bob"));
    leader.onPlan(this::checkRound);
  }

  void run() {
    try {
      for (int i = 0; i < STEPS; i++) {
        step();
      }
      outlastSmallTasks();
      leaveNothing();
    } catch (AssertionError | RuntimeException e) {
      List<String> last =
          history.stream().skip(Math.max(0, history.size() - 12)).map(Object::toString).toList();
      throw new AssertionError(
          "after\n%s\nin %s".formatted(String.join("\n", last), store.rows("")), e);
    }
  }

  private void step() {
    for (int i = dice.between(1, 3); i > 0; i--) {
      act();
    }
    while (dice.percent(30)) {
      List<Commit> commits = leader.plan();
      act();
      leader.submit(commits);
    }
    leader.settle();
    checkRest();
    if (dice.percent(10)) {
      leader.pass(dice.pick(List.of(UPKEEP_MILLIS, UPKEEP_MILLIS, 6 * UPKEEP_MILLIS)));
      checkRest();
      Cluster empty = cluster().emptied(_ -> false);
      assertThat(pending.keySet()).allMatch(order -> !order.isUniform() || empty.fits(order));
    }
  }

  private void act() {
    int chance = dice.between(0, 99);
    if (chance < 40) {
      Order order = orders.next();
      submit(dice.percent(20) || cluster().emptied(_ -> false).fits(order) ? order : orders.next());
    } else if (chance < 70) {
      others.endTask();
    } else if (chance < 82) {
      others.changePool();
    } else if (chance < 92) {
      others.compete();
    } else if (!pending.isEmpty()) {
      Order order = dice.pick(List.copyOf(pending.keySet()));
      if (chance < 97) {
        withdraw(order);
      } else {
        Key key = Key.of(dice.pick(order.jobs()).key());
        boolean _ = store.attempt(new Operation.Put(key, Value.of("rival"), true));
      }
    }
  }

  private void submit(Order order) {
    Caller caller = dice.pick(callers);
    long id = caller.place(order.request());
    pending.put(order, new Pending(caller, id, store.now() + order.waitMillis()));
    history.add(order);
  }

  private void withdraw(Order order) {
    Pending call = Objects.requireNonNull(pending.get(order));
    call.isWithdrawn = true;
    call.caller.withdraw(call.id);
    history.add("withdraws " + order.arrival());
  }

  private Cluster cluster() {
    return Cluster.of(store.rows(""));
  }

  private void checkRound(List<Commit> commits) {
    if (pending.isEmpty() && commits.isEmpty()) {
      return;
    }
    SortedMap<String, KeyState> rows = store.rows("");
    Cluster cluster = Cluster.of(rows);
    Cluster empty = cluster.emptied(_ -> false);
    for (Order order : List.copyOf(pending.keySet())) {
      Pending call = Objects.requireNonNull(pending.get(order));
      call.hasExisted |= order.jobs().stream().anyMatch(job -> isRivals(rows.get(job.key())));
      if (!empty.equals(call.judgedOn)) {
        call.judgedOn = empty;
        boolean hasHope = empty.fits(order);
        call.hadHope |= hasHope;
        call.wasHopeless |= !hasHope;
      }
      Answer answer = call.caller.answer(call.id);
      if (answer != null) {
        pending.remove(order);
        history.add(Map.entry(order.arrival(), answer));
        checkAnswer(order, call, answer, rows);
      }
    }
    commits.forEach(commit -> history.add(commit.command()));
    new RoundCheck(cluster, List.copyOf(pending.keySet()), commits).run(this::mayBeEnding);
  }

  private static boolean isRivals(@Nullable KeyState state) {
    return state != null && Objects.equals(Value.of("rival"), state.asValue());
  }

  private boolean mayBeEnding(Order order) {
    Pending call = Objects.requireNonNull(pending.get(order));
    return call.isWithdrawn || call.hasExisted;
  }

  private void checkAnswer(Order order, Pending call, Answer answer, Map<String, KeyState> rows) {
    answers.merge(answer.status(), 1, Integer::sum);
    boolean isRight =
        switch (answer.status()) {
          case PLACED -> isStored(order, answer);
          case EXISTS -> call.hasExisted;
          case FULL -> store.now() >= call.deadline && (call.hadHope || !order.isUniform());
          case NEVER_FITS -> call.wasHopeless;
          case WITHDRAWN -> call.isWithdrawn;
          case REFUSED, INVALID, DENIED, OVERLOADED, UNKNOWN -> false;
        };
    assertThat(isRight).as("%s for %s", answer, order).isTrue();
    assertThat(rows.keySet()).as("reservations after an answer").noneMatch(order::reservesWith);
    if (answer.status() != Answer.Status.PLACED) {
      assertThat(rows.keySet())
          .as("the rows of %s, which is not placed", order)
          .noneMatch(row ->
              order.jobs().stream().anyMatch(job -> row.endsWith(job.key()))
                  && !isRivals(rows.get(row)));
    }
  }

  private boolean isStored(Order order, Answer answer) {
    return IntStream.range(0, order.jobs().size())
        .allMatch(i -> {
          Placement placement = answer.placements().get(i);
          List<String> pools = placement.pools().stream().map(Key::toString).toList();
          String row = order.jobs().get(i).rowOn(pools.getFirst());
          return placement.key().equals(Key.of(row)) && store.poolsOf(row).equals(pools);
        });
  }

  /** At rest, each call has a reason to wait, and the first that could reserve has done so. */
  private void checkRest() {
    SortedMap<String, KeyState> rows = store.rows("");
    Cluster cluster = Cluster.of(rows);
    pending.forEach((order, call) -> {
      assertThat(call.isWithdrawn || call.hasExisted).as("%s is ending", order).isFalse();
      assertThat(call.deadline).as("the deadline of %s", order).isGreaterThan(store.now());
    });
    assertThat(store.rows(Wish.RESERVATIONS).keySet())
        .allMatch(row -> pending.keySet().stream().anyMatch(each -> each.reservesWith(row)));
    Set<String> rivals =
        cluster.holds().stream()
            .filter(hold -> hold.row().startsWith("rival/waits/"))
            .map(Cluster.Hold::pool)
            .collect(Collectors.toSet());
    Cluster reservable =
        cluster.emptied(pool -> cluster.pool(pool).isClosed() || rivals.contains(pool));
    pending.keySet().stream()
        .takeWhile(order -> rows.keySet().stream().noneMatch(order::reservesWith))
        .forEach(order ->
            assertThat(order.reserves() && reservable.fits(order))
                .as("%s could reserve", order)
                .isFalse());
  }

  /** While small tasks come and go, all reserving calls are placed in the end. */
  private void outlastSmallTasks() {
    pending.keySet().stream().filter(order -> !order.reserves()).forEach(this::withdraw);
    SequencedSet<String> oldestFirst = new LinkedHashSet<>();
    for (int i = 0; i < 400 && isAnyOwed(); i++) {
      oldestFirst.addAll(others.running());
      if (!oldestFirst.isEmpty()) {
        store.delete(oldestFirst.removeFirst());
      }
      submit(orders.small());
      submit(orders.small());
      leader.settle();
    }
    assertThat(isAnyOwed()).as("one of %s starves", pending.keySet()).isFalse();
  }

  private boolean isAnyOwed() {
    Cluster cluster = cluster();
    Cluster empty = cluster.emptied(pool -> cluster.pool(pool).isClosed());
    return pending.keySet().stream().anyMatch(order -> order.reserves() && empty.fits(order));
  }

  private void leaveNothing() {
    pending.keySet().forEach(this::withdraw);
    leader.settle();
    checkRest();
    for (int sweep = 0; sweep < 3; sweep++) {
      store.tick(60_000);
      leader.settle();
    }
    assertThat(leader.placer.figures()).isEqualTo(Figures.NONE);
  }
}
