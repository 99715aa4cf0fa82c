package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LoggedEntry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Collects the actions of one step, in order. */
final class Outbox {
  private List<Action> effects = new ArrayList<>();

  /** For messages that claim nothing about the disk. */
  void send(int to, Message message) {
    sendAfter(Action.NO_WRITE, to, message);
  }

  void sendAfter(long group, int to, Message message) {
    effects.add(new Action.Send(to, message, group));
  }

  void sendDecided(int to, long from, long through) {
    effects.add(new Action.SendDecided(to, from, through));
  }

  void fetchSnapshot(int from, long slot) {
    effects.add(new Action.FetchSnapshot(from, slot));
  }

  void sendReadAnswer(int to, Nonce nonce, long slot) {
    effects.add(new Action.SendReadAnswer(to, nonce, slot));
  }

  void persist(long group, List<LogChange> changes) {
    effects.add(new Action.Persist(group, changes));
  }

  void apply(LoggedEntry logged, List<Long> tickets, long after) {
    effects.add(new Action.Apply(logged, tickets, after));
  }

  void answer(long ticket, RequestAnswer verdict) {
    effects.add(new Action.Answer(ticket, verdict));
  }

  void observe(Observation observation) {
    effects.add(new Action.Observe(observation));
  }

  List<Action> take() {
    List<Action> taken = Collections.unmodifiableList(effects);
    effects = new ArrayList<>();
    return taken;
  }
}
