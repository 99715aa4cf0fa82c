package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.Batch;
import dev.ordinal.consensus.entry.Entry;
import dev.ordinal.consensus.entry.EntryHash;
import dev.ordinal.consensus.entry.LoggedEntry;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.consensus.quorum.Configuration;
import dev.ordinal.consensus.quorum.ConfigurationCodec;
import dev.ordinal.consensus.quorum.Incarnation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Stream;

/** Member 1 of three, with nothing around it: a test is its world and reads all its effects. */
final class Subject {
  /** Elections so far apart that one happens only where a test asks for it. */
  static final Timing PATIENT = new Timing(5, 40, 4_000, 10, 0);

  static final Settings SETTINGS = Settings.DEFAULT.withTiming(PATIENT);

  static final Configuration THREE = Configuration.ofMajorities(1, List.of(1, 2, 3));

  /** How often its disk was started. */
  static final long BOOT = 4;

  final Replica replica;
  private long group;

  Subject(Settings settings, RecoveredState recovered) {
    this(settings, recovered, new Incarnation(0, 1));
  }

  /** On disk {@code incarnation}, whatever the configuration says. */
  Subject(Settings settings, RecoveredState recovered, Incarnation incarnation) {
    RandomGenerator random = RandomGeneratorFactory.of("L64X128MixRandom").create(1);
    replica = new Replica(1, incarnation, BOOT, settings, recovered, random);
    group = recovered.writeGroup();
  }

  /** Started long enough ago to vote. */
  static Subject awake(RecoveredState recovered) {
    return awake(SETTINGS, recovered);
  }

  static Subject awake(Settings settings, RecoveredState recovered) {
    Subject subject = new Subject(settings, recovered);
    subject.tick(settings.timing().electionTicksMin());
    return subject;
  }

  /**
   * Leads the round after the promise, elected by member 2; its barrier is under way and not
   * durable.
   */
  static Subject leading(Settings settings, RecoveredState recovered) {
    Subject subject = awake(settings, recovered);
    subject.campaign();
    Ballot own = subject.replica.view().promised();
    subject.receive(2, new Message.Promise(own, Ballot.NONE, recovered.decided(), List.of()));
    subject.persisted();
    return subject;
  }

  /** Goes through the probe; the own promise is durable and Prepare has left. */
  void campaign() {
    for (int i = 0; i < 5_000 && !isCandidate(); i++) {
      tick(1);
    }
    long configuration = replica.view().configuration().number();
    long round = replica.view().promised().round() + 1;
    receive(2, new Message.ProbeReply(configuration, round, true, Ballot.NONE));
    persisted();
  }

  private boolean isCandidate() {
    return replica.view().role() == ReplicaView.Role.CANDIDATE;
  }

  List<Action> step(Event... events) {
    List<Action> effects = replica.step(List.of(events));
    for (Action effect : effects) {
      if (effect instanceof Action.Persist persist) {
        group = persist.writeGroup();
      }
    }
    return effects;
  }

  List<Action> receive(int from, Message message) {
    return step(new Event.Received(from, message));
  }

  /** Everything written so far is durable now. */
  List<Action> persisted() {
    return step(new Event.Persisted(group));
  }

  List<Action> tick(int times) {
    List<Action> effects = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      effects.addAll(step(new Event.Tick()));
    }
    return effects;
  }

  List<Action> propose(long ticket, String... commands) {
    return step(new Event.Proposed(ticket, Stream.of(commands).map(Subject::payload).toList()));
  }

  static Ballot ballot(long round, int node) {
    return new Ballot(1, round, node);
  }

  static Payload payload(String command) {
    return Payload.wrap(command.getBytes(StandardCharsets.UTF_8));
  }

  static Entry batch(String command) {
    return Entry.batch(Batch.encode(List.of(payload(command))));
  }

  static Entry stopSign(Configuration next) {
    return Entry.stopSign(Payload.wrap(ConfigurationCodec.encode(next)));
  }

  /** {@code log} and {@code entry} behind it. */
  static List<LoggedEntry> append(List<LoggedEntry> log, Entry entry) {
    List<LoggedEntry> longer = new ArrayList<>(log);
    longer.add(LoggedEntry.after(hashThrough(log.size(), log), log.size() + 1, entry));
    return longer;
  }

  /** A log from slot 1 on: one command a slot, in the order given; "|" is a barrier. */
  static List<LoggedEntry> log(String... commands) {
    List<LoggedEntry> log = new ArrayList<>();
    EntryHash hash = EntryHash.START;
    for (String command : commands) {
      Entry entry = command.equals("|") ? Entry.barrier() : batch(command);
      log.add(LoggedEntry.after(hash, log.size() + 1, entry));
      hash = log.getLast().hash();
    }
    return log;
  }

  /**
   * What a leader whose log is {@code log} says to a member that has it through {@code decided}.
   */
  static Message sync(Ballot ballot, long decided, List<LoggedEntry> log, long commit) {
    List<LoggedEntry> lacking = log.subList((int) decided, log.size());
    return new Message.Sync(ballot, decided, hashThrough(decided, log), lacking, commit);
  }

  private static EntryHash hashThrough(long slot, List<LoggedEntry> log) {
    return slot == 0 ? EntryHash.START : log.get((int) slot - 1).hash();
  }

  static RecoveredState empty() {
    return RecoveredState.empty(THREE);
  }

  /** A disk with {@code log}, of which everything through {@code decided} is decided. */
  static RecoveredState recovered(
      Ballot promised, Ballot accepted, long decided, List<LoggedEntry> log) {
    EntryHash hash = hashThrough(decided, log);
    List<LoggedEntry> tail = log.subList((int) decided, log.size());
    return new RecoveredState(
        7,
        promised,
        accepted,
        ConfigurationRange.first(THREE),
        RecoveredState.Extent.NONE,
        decided,
        hash,
        tail);
  }
}
