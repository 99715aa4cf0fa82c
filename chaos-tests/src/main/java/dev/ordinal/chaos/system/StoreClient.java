package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.Reading;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.SeenRow;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.chaos.history.Span;
import dev.ordinal.chaos.history.Told;
import dev.ordinal.chaos.load.ConditionalTerms;
import dev.ordinal.chaos.workload.ClientPlan;
import dev.ordinal.chaos.workload.Workload;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.simulation.conditions.Chance;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One client: reads, thinks, commits, and does one thing at a time. */
final class StoreClient {
  private final int number;
  private final RunContext context;
  private final Chance chance;
  private final Workload workload;
  private final SharedSession sessions;
  private final Route route;
  private int begun;
  private boolean wroteInCalm;
  private boolean readInCalm;

  StoreClient(
      int number, RunContext context, Chance chance, Workload workload, SharedSession sessions) {
    this.number = number;
    this.context = context;
    this.chance = chance;
    this.workload = workload;
    this.sessions = sessions;
    this.route = new Route(context, chance);
    rest();
  }

  /** Whether it has written and read in calm. */
  boolean isContent() {
    return wroteInCalm && readInCalm;
  }

  private void rest() {
    context.gateway().after(context.rest(chance), this::act);
  }

  private void act() {
    if (!context.gateway().isCalm()) {
      begin(workload.draw(chance));
    } else if (!wroteInCalm) {
      begin(workload.lastWrite(chance));
    } else if (!readInCalm) {
      begin(workload.lastRead());
    }
  }

  private void begin(ClientPlan plan) {
    if (plan.ranges().isEmpty()) {
      commit(plan, null, List.of());
    } else if (plan.freshness() == ClientPlan.Freshness.CURRENT || context.gateway().isCalm()) {
      readCurrent(plan);
    } else {
      readAnywhere(plan);
    }
  }

  private void readCurrent(ClientPlan plan) {
    long began = context.nanos();
    route.ask(
        Call.Question.READ,
        answer -> {
          StoreTwin twin =
              answer instanceof Answer.Recent(int disk) ? context.twins().get(disk) : null;
          if (twin == null) {
            rest();
          } else {
            read(plan, twin, twin.lastOrder(), began);
          }
        });
  }

  private void readAnywhere(ClientPlan plan) {
    StoreTwin twin = context.twinAt(chance.pick(context.gateway().nodes()));
    if (twin == null) {
      rest();
      return;
    }
    long last = twin.lastOrder();
    boolean past = plan.freshness() == ClientPlan.Freshness.PAST;
    read(plan, twin, past ? chance.between(0L, last) : last, context.nanos());
  }

  private void read(ClientPlan plan, StoreTwin twin, long order, long began) {
    Reading reading = new Reading(order, plan.ranges());
    List<SeenRow> rows;
    try {
      rows = twin.read(reading);
    } catch (NotRetained gone) {
      context.recorder().saw(RareEvent.NOT_RETAINED);
      rest();
      return;
    }
    boolean current = plan.freshness() == ClientPlan.Freshness.CURRENT;
    context.did(new SeenOperation.Read(span(began), current, reading, rows));
    readInCalm = context.gateway().isCalm() && wroteInCalm;
    context.gateway().after(context.rest(chance), () -> commit(plan, reading, rows));
  }

  private void commit(ClientPlan plan, @Nullable Reading reading, List<SeenRow> seen) {
    begun++;
    SeenTransaction transaction = plan.intent().transaction(number + "." + begun, reading, seen);
    if (transaction == null) {
      act();
      return;
    }
    boolean conditional =
        context.hasNewestLevel()
            && ConditionalTerms.canExpress(transaction, seen)
            && chance.oneIn(2);
    Submission alone = new Submission(transaction, seen, conditional, context.nanos(), null, 0);
    if (chance.oneIn(10) && !context.gateway().isCalm()) {
      submit(alone);
    } else {
      sessions.enter(session -> submit(alone.in(session)));
    }
  }

  /**
   * A transaction on its way.
   *
   * @param session null: without one
   */
  private record Submission(
      SeenTransaction transaction,
      List<SeenRow> seen,
      boolean conditional,
      long began,
      @Nullable ClientSession session,
      long sequence) {
    Submission in(ClientSession other) {
      return new Submission(transaction, seen, conditional, began, other, other.enter());
    }

    Command command() {
      Origin origin = session == null ? Origin.NONE : session.origin(sequence);
      return conditional
          ? Terms.conditional(transaction, seen, origin)
          : Terms.submission(transaction, origin);
    }

    /** Nobody will ask for its outcome again. */
    void known() {
      if (session != null) {
        session.known(sequence);
      }
    }

    /** Nobody will learn its outcome in this session, so nothing after it is acknowledged. */
    void abandon() {
      if (session != null) {
        session.retire();
      }
    }
  }

  private void submit(Submission submission) {
    Call.Question question = new Call.Question(submission::command, submission.session() != null);
    route.ask(question, answer -> answered(submission, answer));
  }

  private void answered(Submission submission, Answer answer) {
    switch (answer) {
      case Answer.Decided(Outcome outcome, boolean alone) -> {
        switch (outcome) {
          case Outcome.SessionUnknown _, Outcome.SequenceForgotten _ ->
              sessionLost(submission, alone);
          default -> {
            submission.known();
            end(submission, told(outcome));
          }
        }
      }
      case Answer.None(boolean alone) -> {
        submission.abandon();
        end(submission, alone ? new Told.Dropped() : new Told.Unknown());
      }
      case Answer.Recent _ -> throw new IllegalStateException("asked for no read");
    }
  }

  /** It may start again in another session if it cannot have happened in this one. */
  private void sessionLost(Submission submission, boolean alone) {
    context.recorder().saw(RareEvent.SESSION_LOST);
    submission.abandon();
    if (alone) {
      sessions.enter(session -> submit(submission.in(session)));
    } else {
      end(submission, new Told.Unknown());
    }
  }

  private Told told(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed(long order, var groups) -> {
        Told.Committed committed = Terms.committed(order, groups);
        if (committed.ways().stream().anyMatch(way -> way > 0)) {
          context.recorder().saw(RareEvent.ANOTHER_WAY_TAKEN);
        }
        if (committed.ways().contains(Told.Committed.NOT_DONE)) {
          context.recorder().saw(RareEvent.GANG_DIMINISHED);
        }
        yield committed;
      }
      case Outcome.Evaluated(long order, boolean changed, _) ->
          changed ? new Told.Committed(order, List.of(0)) : new Told.Refused(order);
      case Outcome.Refused(_, long currentOrder) -> new Told.Refused(currentOrder);
      case Outcome.TooOld _ -> {
        context.recorder().saw(RareEvent.TOO_OLD);
        yield new Told.Dropped();
      }
      default -> throw new IllegalStateException("no outcome of a transaction: " + outcome);
    };
  }

  private void end(Submission submission, Told told) {
    boolean ends = !(told instanceof Told.Unknown);
    if (!ends) {
      workload.doubt(submission.transaction());
    }
    Span span = new Span(number, submission.began(), ends ? context.nanos() : Span.NEVER);
    context.did(new SeenOperation.Commit(span, submission.transaction(), submission.seen(), told));
    wroteInCalm = context.gateway().isCalm() && told instanceof Told.Committed;
    rest();
  }

  private Span span(long began) {
    return new Span(number, began, context.nanos());
  }
}
