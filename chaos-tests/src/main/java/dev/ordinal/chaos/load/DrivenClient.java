package dev.ordinal.chaos.load;

import dev.ordinal.chaos.history.Heard;
import dev.ordinal.chaos.history.JournalEntry;
import dev.ordinal.chaos.history.LeaseCall;
import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.workload.ClientPlan;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.simulation.conditions.Chance;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** One client in another language. This side draws its work, and records what it is told. */
final class DrivenClient implements Callable<@Nullable Void>, AutoCloseable {
  private static final int STEPS_A_LEASE = 100;

  /** What a client does beside reads and commits. */
  enum Kind {
    SUBSCRIBING(30),
    MIRRORING(30),
    LEASING(30),
    /** It is often left without an answer. */
    IMPATIENT(0.5);

    private final double timeoutSeconds;

    Kind(double timeoutSeconds) {
      this.timeoutSeconds = timeoutSeconds;
    }
  }

  private final int number;
  private final Kind kind;
  private final LoadContext context;
  private final Chance chance;
  private final DriverProcess driver;
  private int begun;
  private boolean hasCommitted;

  /** The ID of the lease that it holds; 0: none. */
  private long lease;

  DrivenClient(
      int number,
      Kind kind,
      List<String> mirrored,
      LoadContext context,
      Chance chance,
      DriverProcess driver) {
    this.number = number;
    this.kind = kind;
    this.context = context;
    this.chance = chance;
    this.driver = driver;
    driver.ask(
        Map.of(
            "verb",
            "connect",
            "addresses",
            context.addresses(),
            "timeout",
            kind.timeoutSeconds,
            "mirrored",
            mirrored,
            "subscribes",
            kind == Kind.SUBSCRIBING));
  }

  @Override
  public @Nullable Void call() throws InterruptedException {
    while (context.rest(chance, LoadClient.REST_MILLIS_MAX)) {
      ClientPlan plan = context.workload().draw(chance);
      if (plan.ranges().isEmpty()) {
        commit(transaction(plan, null));
      } else {
        transact(plan);
      }
      if (kind == Kind.LEASING) {
        tendLease();
      }
    }
    return null;
  }

  private @Nullable SeenTransaction transaction(
      ClientPlan plan, SeenOperation.@Nullable Read read) {
    return context.workload().transaction(plan, number + "." + ++begun, read);
  }

  /** Commits a transaction without a read set, if there is one. */
  private void commit(@Nullable SeenTransaction transaction) {
    if (transaction != null) {
      long began = System.nanoTime();
      record(
          began,
          transaction,
          List.of(),
          driver.ask(Map.of("verb", "commit", "writes", transaction)));
    }
  }

  /** Each run of the body sends its rows, and gets its writes. The last line is the outcome. */
  private void transact(ClientPlan plan) {
    long began = System.nanoTime();
    long at =
        plan.freshness() == ClientPlan.Freshness.PAST
            ? chance.between(0L, context.recorder().lastAcknowledged())
            : -1;
    JsonNode answer = driver.ask(Map.of("verb", "transact", "ranges", plan.ranges(), "at", at));
    SeenTransaction blind = null;
    while (answer.has("rows")) {
      Span span = new Span(number, began, System.nanoTime());
      Reading reading = new Reading(answer.path("order").asLong(), plan.ranges());
      List<SeenRow> rows = List.of(DriverProcess.as(SeenRow[].class, answer.path("rows")));
      boolean current = at < 0 && kind != Kind.MIRRORING;
      SeenTransaction planned =
          transaction(plan, new SeenOperation.Read(span, current, reading, rows));
      if (planned == null || planned.reading() == null) {
        blind = planned;
        answer = driver.ask(Map.of());
        // The result of a body without writes must come from a current view.
        current |= at < 0 && told(answer) instanceof Told.Committed;
      } else {
        SeenTransaction sent =
            new SeenTransaction(planned.id(), reading, planned.conditions(), planned.changes());
        answer = driver.ask(Map.of("writes", sent));
        record(span.ended(), sent, rows, answer);
      }
      context.recorder().did(new SeenOperation.Read(span, current, reading, rows));
    }
    commit(blind);
  }

  /** The client promises that it repeats a body only if the last run has had no effect. */
  private static Told told(JsonNode answer) {
    return answer.has("rows") ? new Told.Dropped() : DriverProcess.as(Told.class, answer);
  }

  private void record(long began, SeenTransaction sent, List<SeenRow> seen, JsonNode answer) {
    Told told = told(answer);
    long ended = System.nanoTime();
    hasCommitted |= told instanceof Told.Committed;
    if (told instanceof Told.Unknown) {
      context.workload().doubt(sent);
      ended = Span.NEVER;
    }
    context
        .recorder()
        .did(new SeenOperation.Commit(new Span(number, began, ended), sent, seen, told));
  }

  /** Holds one lease after the other, as {@link LeaseHolder} does. */
  private void tendLease() {
    long began = System.nanoTime();
    if (lease == 0) {
      Duration ttl = Duration.ofSeconds(chance.pick(1, 3));
      lease = driver.ask(Map.of("verb", "grant", "ttl", ttl.toSeconds())).asLong();
      if (lease != 0) {
        say(began, System.nanoTime(), ttl.toNanos());
        context.workload().offer(lease);
      }
    } else if (chance.oneIn(STEPS_A_LEASE)) {
      say(began, Span.NEVER, 0);
      driver.ask(Map.of("verb", "revoke"));
      lease = 0;
    } else if (driver.ask(Map.of("verb", "is_held")).asBoolean()) {
      say(began, began, 1);
    } else {
      lease = 0;
    }
  }

  private void say(long began, long ended, long time) {
    context.recorder().said(new LeaseCall(new Span(number, began, ended), lease, time));
  }

  /** Returns what its subscription has delivered through {@code last}, if it has one. */
  Optional<Heard> finish(long last) {
    // The Java clients alone would let the run pass.
    if (!hasCommitted && kind != Kind.IMPATIENT) {
      throw new IllegalStateException("the driver's client " + number + " has committed nothing");
    }
    if (kind != Kind.SUBSCRIBING) {
      return Optional.empty();
    }
    JsonNode heard = driver.ask(Map.of("verb", "heard", "through", last));
    List<JournalEntry> entries =
        Stream.of(DriverProcess.as(JournalEntry[].class, heard))
            .map(entry -> entry.within(List.of(Workload.KEYS)))
            .toList();
    return Optional.of(new Heard(number, List.of(Workload.KEYS), 0, entries, last));
  }

  @Override
  public void close() {
    driver.close();
  }
}
