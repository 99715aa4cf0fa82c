package dev.ordinal.simulation.invariant;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What clients were told is true: an acknowledged command is decided where its caller was pointed
 * to; a refused one never takes effect; none takes effect more often than it was proposed, nor was
 * any never proposed. An undetermined one may or may not. Each caller gets one last word.
 */
public final class Commands implements Invariant {
  private static final String NAME = "clients are told the truth";

  private static final class Fate {
    private int mayTakeEffect;
    private int tookEffect;
  }

  private final Decisions decisions;
  private final MembershipAnswers changes;
  private final Map<Payload, Fate> fates = new HashMap<>();
  private final Map<Long, List<Payload>> open = new HashMap<>();
  private final Map<Long, Boolean> openReads = new HashMap<>();

  Commands(Decisions decisions, MembershipAnswers changes) {
    this.decisions = decisions;
    this.changes = changes;
  }

  /** A caller handed {@code commands} to a process. */
  public void onProposed(long ticket, List<Payload> commands) {
    open.put(ticket, commands);
    commands.forEach(command -> fate(command).mayTakeEffect++);
  }

  private Fate fate(Payload command) {
    return fates.computeIfAbsent(command, _ -> new Fate());
  }

  /** A caller asked a process where it may read. */
  void onReadRequested(long ticket) {
    openReads.put(ticket, true);
  }

  @Override
  public void onStep(ReplicaStep step) {
    for (Action effect : step.effects()) {
      if (effect instanceof Action.Apply(LoggedEntry logged, List<Long> tickets, long _)) {
        onAcknowledged(logged, tickets);
      } else if (effect instanceof Action.Answer(long ticket, RequestAnswer verdict)) {
        onAnswer(ticket, verdict);
      }
    }
  }

  @Override
  public void onDecided(long slot) {
    for (Payload command : commandsOf(decisions.at(slot).entry())) {
      Fate fate = fates.get(command);
      if (fate == null || ++fate.tookEffect > fate.mayTakeEffect) {
        throw new Violation(
            NAME, "slot %d: a command takes effect too often or was refused".formatted(slot));
      }
    }
  }

  private void onAcknowledged(LoggedEntry logged, List<Long> tickets) {
    if (tickets.isEmpty()) {
      return;
    }
    List<Payload> proposed = new ArrayList<>();
    tickets.forEach(ticket -> proposed.addAll(open.getOrDefault(ticket, List.of())));
    tickets.forEach(open::remove);
    if (!proposed.equals(commandsOf(logged.entry()))) {
      throw new Violation(
          NAME, "tickets %s do not fit the commands of slot %d".formatted(tickets, logged.slot()));
    }
  }

  private void onAnswer(long ticket, RequestAnswer verdict) {
    if (changes.onAnswer(ticket, verdict)) {
      return;
    }
    boolean isRead = openReads.remove(ticket) != null;
    List<Payload> commands = open.remove(ticket);
    boolean fits =
        switch (verdict) {
          case RequestAnswer.NotLeader _, RequestAnswer.Overloaded _ -> isRead || commands != null;
          case RequestAnswer.TooLarge _, RequestAnswer.Undetermined _ -> commands != null;
          case RequestAnswer.OnReads _ -> isRead;
          case RequestAnswer.OnMembership _ -> false;
        };
    if (!fits) {
      throw new Violation(
          NAME, "ticket %d is answered twice or wrongly: %s".formatted(ticket, verdict));
    }
    boolean refused = !(verdict instanceof RequestAnswer.Undetermined);
    if (commands != null && refused) {
      for (Payload command : commands) {
        Fate fate = fate(command);
        if (fate.tookEffect > --fate.mayTakeEffect) {
          throw new Violation(
              NAME, "ticket %d is refused and took effect: %s".formatted(ticket, verdict));
        }
      }
    }
  }

  private static List<Payload> commandsOf(Entry entry) {
    return switch (entry.kind()) {
      case BATCH -> Batch.decode(entry.payload());
      case BARRIER, STOP_SIGN -> List.of();
    };
  }
}
