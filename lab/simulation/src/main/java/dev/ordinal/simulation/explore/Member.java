package dev.ordinal.simulation.explore;

import dev.ordinal.consensus.core.Action;
import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.consensus.core.RecoveredState;
import dev.ordinal.consensus.core.Replica;
import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.log.MemoryLog;
import dev.ordinal.consensus.log.Opened;
import dev.ordinal.simulation.invariant.DiskClaims;
import dev.ordinal.simulation.invariant.Invariant;
import dev.ordinal.simulation.invariant.Violation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * One replica with a simplified driver. It obeys the driver's rules: groups become durable in
 * order, and what waits for a group leaves when that is durable. The state machine applies entries
 * at once.
 */
final class Member {
  private static final Invariant CLAIMS = DiskClaims.alone();
  private static final long EVERYTHING = Long.MAX_VALUE;
  private static final long NEVER_ASKED_FOR = 1_000;

  /** Only the IDs of read questions depend on it, and there are no reads here. */
  private static final long BOOT = 1;

  private final Scope scope;
  private final int self;
  private final Numbers<Envelope> envelopes;
  private final List<Action.Persist> written;
  private final MemoryLog log;
  private final Replica replica;
  private final ArrayDeque<Action.Persist> writing = new ArrayDeque<>();
  private final List<Action.Send> held = new ArrayList<>();
  private final ArrayDeque<Action.Apply> toApply = new ArrayDeque<>();
  private final ArrayDeque<Event> due = new ArrayDeque<>();
  private final List<EntryHash> decided = new ArrayList<>();
  private final List<Envelope> asked = new ArrayList<>();
  private long durable;
  private int campaigns;
  private int beats;
  private List<Integer> sent = new ArrayList<>();

  /** Starts a process on the disk of {@code life}. */
  Member(Scope scope, int self, Life life, Numbers<Envelope> envelopes) {
    this.scope = scope;
    this.self = self;
    this.envelopes = envelopes;
    this.written = new ArrayList<>(life.written());
    this.campaigns = life.campaigns();
    this.beats = life.beats();
    this.log = new MemoryLog(scope.first());
    life.written().forEach(write -> log.write(write.writeGroup(), write.changes()));
    RecoveredState recovered = open();
    this.durable = recovered.writeGroup();
    log.read(1, recovered.decided(), EVERYTHING).forEach(entry -> decided.add(entry.hash()));
    this.replica = new Replica(self, Scope.disk(self), BOOT, Scope.SETTINGS, recovered, () -> 0);
    for (int i = 0; i < Scope.SETTINGS.timing().electionTicksMin(); i++) {
      step(new Event.Tick());
    }
  }

  private RecoveredState open() {
    return switch (log.open()) {
      case Opened.Clean(var _, RecoveredState recovered) -> recovered;
      case Opened.Torn(var _, RecoveredState recovered, long _) -> recovered;
      case Opened.Damaged(String reason) -> throw new IllegalStateException(reason);
    };
  }

  ReplicaView view() {
    return replica.view();
  }

  /** The hashes of all entries that this member knows to be decided, by slot. */
  List<EntryHash> decided() {
    return List.copyOf(decided);
  }

  /** The content of the disk. */
  DiskContent disk() {
    RecoveredState recovered = open();
    List<LoggedEntry> entries = log.read(1, EVERYTHING, EVERYTHING);
    return new DiskContent(
        recovered.promised(),
        recovered.accepted(),
        recovered.range(),
        recovered.decided(),
        entries.stream().map(LoggedEntry::hash).toList());
  }

  /** Everything that determines the future behaviour of this member. */
  long fingerprint() {
    return ObjectFingerprint.of(
        List.of(self, replica, open(), List.copyOf(writing), held, decided, campaigns, beats));
  }

  /** What a new process would find if the next {@code more} writes became durable. */
  Life lifeAfter(int more) {
    List<Action.Persist> found = new ArrayList<>(written);
    writing.stream().limit(more).forEach(found::add);
    return new Life(found, campaigns, beats);
  }

  /** The possible moves besides messages, commands and crashes. */
  List<Move> ownMoves() {
    List<Move> moves = new ArrayList<>();
    ReplicaView view = view();
    boolean follows = view.role() == ReplicaView.Role.FOLLOWER;
    if (campaigns > 0 && (follows || view.role() == ReplicaView.Role.CANDIDATE)) {
      moves.add(new Move.LosePatience());
    }
    if (beats > 0 && view.role() == ReplicaView.Role.LEADER) {
      moves.add(new Move.Beat());
    }
    if (!writing.isEmpty()) {
      moves.add(new Move.Persist());
    }
    return moves;
  }

  /** Executes {@code move} and returns the messages that leave, by number. */
  List<Integer> perform(Move move) {
    sent = new ArrayList<>();
    switch (move) {
      case Move.Deliver(int number) -> {
        Envelope envelope = envelopes.at(number);
        step(new Event.Received(envelope.from(), envelope.message()));
      }
      case Move.Propose(int command) ->
          step(new Event.Proposed(command, List.of(Payload.wrap(new byte[] {(byte) command}))));
      case Move.Reconfigure() -> reconfigure();
      case Move.LosePatience() -> losePatience();
      case Move.Beat() -> {
        beats--;
        step(new Event.Tick());
      }
      case Move.Persist() -> persist();
      case Move.Crash _ -> throw new IllegalArgumentException("another life: " + move);
    }
    return sent;
  }

  /** Learners always report that they are ready, as safety must not depend on it. */
  private void reconfigure() {
    ReplicaView view = view();
    for (int node : scope.second().voters()) {
      if (!view.configuration().isVoter(node)) {
        Message report =
            new Message.Report(view.accepted(), Scope.disk(node), view.decided(), view.applied());
        step(new Event.Received(node, report));
      }
    }
    step(new Event.Reconfigure(NEVER_ASKED_FOR, scope.second(), false));
  }

  /** Every member grants a probe, as safety must not depend on probes. */
  private void losePatience() {
    campaigns--;
    long ticksMax = 2L * Scope.SETTINGS.timing().electionTicksMax();
    for (long ticks = 0; asked.isEmpty() && ticks < ticksMax; ticks++) {
      step(new Event.Tick());
    }
    List<Envelope> probes = List.copyOf(asked);
    asked.clear();
    for (Envelope envelope : probes) {
      if (envelope.message() instanceof Message.Probe(long configuration, long round)) {
        Message granted = new Message.ProbeReply(configuration, round, true, Ballot.NONE);
        step(new Event.Received(envelope.to(), granted));
      }
    }
  }

  private void step(Event event) {
    due.add(event);
    catchUp();
  }

  private void persist() {
    write();
    catchUp();
  }

  /** Passes all events to the core that follow from the first one. */
  private void catchUp() {
    while (!due.isEmpty()) {
      replica.step(List.of(due.remove())).forEach(this::perform);
      while (!scope.faults().slowDisks() && !writing.isEmpty()) {
        write();
      }
    }
  }

  private void write() {
    Action.Persist write = writing.remove();
    log.write(write.writeGroup(), write.changes());
    written.add(write);
    durable = write.writeGroup();
    List<Action.Send> waiting = List.copyOf(held);
    held.clear();
    waiting.forEach(this::send);
    due.add(new Event.Persisted(durable));
    apply();
  }

  private void apply() {
    while (!toApply.isEmpty() && toApply.getFirst().after() <= durable) {
      Action.Apply apply = toApply.remove();
      requireDurable(apply.logged());
      due.add(new Event.Applied(apply.logged().slot()));
    }
  }

  private void requireDurable(LoggedEntry applied) {
    if (!log.read(applied.slot(), applied.slot(), EVERYTHING).equals(List.of(applied))) {
      throw new Violation(
          "I22 what is applied is durable here", "member %d applies %s".formatted(self, applied));
    }
  }

  private void perform(Action effect) {
    switch (effect) {
      case Action.Send send -> send(send);
      case Action.Persist persist -> writing.add(persist);
      case Action.Apply apply -> {
        decided.add(apply.logged().hash());
        toApply.add(apply);
        apply();
      }
      case Action.SendDecided(int to, long from, long through) -> {
        List<LoggedEntry> entries = log.read(from, through, EVERYTHING);
        post(to, new Message.CatchUp(entries, through));
      }
      case Action.FetchSnapshot _ ->
          throw new Violation("no log is cut here", "member %d: %s".formatted(self, effect));
      case Action.SendReadAnswer _, Action.Answer _, Action.Observe _ -> {}
    }
  }

  private void send(Action.Send send) {
    if (send.after() > durable) {
      held.add(send);
    } else {
      post(send.to(), send.message());
    }
  }

  private void post(int to, Message message) {
    if (message instanceof Message.Probe) {
      asked.add(new Envelope(self, to, message));
      return;
    }
    if (scope.beats() == 0 && message instanceof Message.Heartbeat) {
      return;
    }
    CLAIMS.onClaim(self, message, disk());
    sent.add(envelopes.of(new Envelope(self, to, message)));
  }
}
