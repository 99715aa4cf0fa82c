package dev.ordinal.chaos.system;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.world.Asker;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Something that a client asks the leader for: a copy goes out, and when no answer comes, another
 * one, perhaps to another node. Copies may arrive late, and long after their client has its answer.
 */
final class Call implements Asker {
  /** A client gives up after one in this many missing answers. */
  private static final int PERSISTENCE = 8;

  /** One in this many copies is followed by another at once: its connection was lost. */
  private static final int CONNECTIONS_LOST = 6;

  /**
   * What is asked.
   *
   * @param command made anew for each copy; null: to read
   * @param repeatable whether it may be sent again when a copy may be in the log already
   */
  record Question(Supplier<@Nullable Command> command, boolean repeatable) {
    static final Question READ = new Question(() -> null, true);
  }

  private final RunContext context;
  private final Chance chance;
  private final Route route;
  private final Question question;
  private final Consumer<Answer> client;

  /** Copies of which nobody knows whether they are, or come to be, in the log. */
  private int open;

  private int sent;
  private boolean done;

  Call(RunContext context, Chance chance, Route route, Question question, Consumer<Answer> client) {
    this.context = context;
    this.chance = chance;
    this.route = route;
    this.question = question;
    this.client = client;
  }

  void send() {
    int node = route.next();
    Command command = question.command().get();
    sent++;
    open++;
    int copy = sent;
    context.gateway().after(context.travel(chance), () -> arrive(node, command));
    boolean lost = !context.gateway().isCalm() && chance.oneIn(CONNECTIONS_LOST);
    context
        .gateway()
        .after(
            lost ? 1 : context.patience(),
            () -> {
              if (copy == sent && !done) {
                route.failed();
                again();
              }
            });
  }

  private void arrive(int node, @Nullable Command command) {
    if (command == null) {
      context.gateway().read(node, this);
      return;
    }
    Outcome early = context.precheck(node, command);
    if (early == null) {
      context.gateway().propose(node, Payload.wrap(CommandEncoder.encode(command)), this);
    } else {
      open--;
      context.recorder().saw(RareEvent.FOREGONE);
      finish(new Answer.Decided(early, open == 0));
    }
  }

  /** Unless that could make it happen twice, or its client has enough. */
  private void again() {
    boolean mayRepeat = question.repeatable() || open == 0;
    if (mayRepeat && (context.gateway().isCalm() || !chance.oneIn(PERSISTENCE))) {
      send();
    } else {
      finish(new Answer.None(open == 0));
    }
  }

  private void finish(Answer answer) {
    if (!done) {
      done = true;
      client.accept(answer);
    }
  }

  @Override
  public void acknowledge(long ticket, long slot) {
    Outcome outcome = context.outcomes().remove(ticket);
    if (outcome == null) {
      throw new IllegalStateException("slot %d has no outcome for %d".formatted(slot, ticket));
    }
    open--;
    finish(new Answer.Decided(outcome, open == 0));
  }

  @Override
  public void show(long ticket, int number, long slot) {
    finish(new Answer.Recent(number));
  }

  @Override
  public void answer(long ticket, RequestAnswer verdict) {
    switch (verdict) {
      case RequestAnswer.NotLeader(int leader) -> {
        route.hinted(leader);
        refused();
      }
      case RequestAnswer.Unconfirmed(int leader) -> {
        route.hinted(leader);
        refused();
      }
      case RequestAnswer.Overloaded _ -> refused();
      case RequestAnswer.Undetermined _ -> sendSoon();
      case RequestAnswer.TooLarge _, RequestAnswer.OnMembership _, RequestAnswer.ReadableAt _ ->
          throw new IllegalStateException("no answer to %s: %s".formatted(question, verdict));
    }
  }

  private void refused() {
    open--;
    sendSoon();
  }

  private void sendSoon() {
    int copies = sent;
    context
        .gateway()
        .after(
            chance.between(1L, Conditions.TICK),
            () -> {
              if (copies == sent && !done) {
                again();
              }
            });
  }
}
