package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.LastBackup;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Batches of commands as careless clients would send them: stale and impossible snapshots, repeated
 * and acknowledged sequences, unknown sessions. How often each happens is drawn from the seed.
 */
public final class RandomCommands {
  private static final int REPEATABLE_MAX = 40;

  private final RandomGenerator random;
  private final RandomGroups groups;
  private final RandomSteps steps;
  private final long history;

  /** The command that raises the feature level, unless chance is faster. */
  private final int upgradeAt;

  private final FeatureLevel upgradeTo;

  /** The command that raises it to 0.8, in a run with pools. */
  private final int level08At;

  private final int level09At;

  private int made;

  /** How many order IDs a snapshot usually is behind. */
  private final int stalenessMax;

  private final double sessionRate;
  private final double repeatRate;
  private final List<Client> clients = new ArrayList<>();
  private final List<Command> repeatable = new ArrayList<>();
  private int submitted;
  private long mark;

  private static final class Client {
    private final long session;
    private long sequence;

    private Client(long session) {
      this.session = session;
    }
  }

  /**
   * With {@code usesPools} the feature level soon rises to 0.7, and often later to 0.8 and beyond.
   * Otherwise it rises at most to 0.3.
   */
  public RandomCommands(RandomGenerator random, long history, boolean usesPools) {
    this.random = random;
    this.history = history;
    this.groups = new RandomGroups(random, usesPools);
    this.steps = new RandomSteps(random, groups);
    this.upgradeTo = usesPools ? FeatureLevel.V0_7 : FeatureLevel.V0_3;
    this.upgradeAt = usesPools || random.nextBoolean() ? random.nextInt(30) : Integer.MAX_VALUE;
    this.level08At = upgradeAt % 3 == 0 ? Integer.MAX_VALUE : 2 * upgradeAt + 5;
    this.level09At = upgradeAt % 3 != 0 && upgradeAt < 15 ? level08At + 5 : Integer.MAX_VALUE;
    this.stalenessMax = 1 + random.nextInt(12);
    this.sessionRate = random.nextDouble();
    this.repeatRate = random.nextDouble() * 0.3;
  }

  /** The next slot's commands, for a journal whose last order ID is {@code lastOrder}. */
  public List<Command> next(long lastOrder) {
    List<Command> commands = new ArrayList<>();
    int count = random.nextInt(6);
    for (int i = 0; i < count; i++) {
      commands.add(command(lastOrder));
    }
    return commands;
  }

  /** Learns the sessions that were opened, and where time was marked. */
  public void observe(List<Outcome> outcomes) {
    for (Outcome outcome : outcomes) {
      if (outcome instanceof Outcome.ClockMarked(long marked, _)) {
        mark = marked;
      }
      if (outcome instanceof Outcome.SessionOpened(long session)
          && clients.stream().noneMatch(client -> client.session == session)) {
        clients.add(new Client(session));
      }
    }
  }

  private Command command(long lastOrder) {
    if (made++ == upgradeAt) {
      return new Command.Configure(new SettingsChange.RaiseLevel(upgradeTo));
    }
    RandomPools pools = groups.pools();
    if (pools != null && made == level08At) {
      pools.useLevel08();
      return new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_8));
    }
    if (pools != null && made == level09At) {
      pools.useLevel09();
      return new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_9));
    }
    if (pools != null && made - 5 == level09At) {
      pools.useLabels();
      return new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_10));
    }
    if (!repeatable.isEmpty() && random.nextDouble() < repeatRate) {
      return repeatable.get(random.nextInt(repeatable.size()));
    }
    Command command =
        switch (random.nextInt(45)) {
          case 0, 1 ->
              new Command.OpenSession(1 + random.nextInt(2000), "client", random.nextInt(9));
          case 2 -> new Command.CloseSession(session());
          case 3 -> new Command.Malformed("not an encoded command");
          case 4, 5, 6 -> tick();
          case 7 -> new Command.Barrier();
          case 8, 9, 10 ->
              new Command.GrantLease(
                  groups.lease(), 1 + random.nextInt(1500), random.nextInt(3) == 0);
          case 11 -> revocation(lastOrder);
          case 12, 13 -> keepAlive();
          case 44 ->
              new Command.Configure(
                  new SettingsChange.MarkCompacted(random.nextLong(lastOrder + 3)));
          case 14, 15 ->
              random.nextInt(4) == 0
                  ? new Command.Configure(settingsChange())
                  : new Command.Retain(retentionChange(lastOrder));
          default -> submit(lastOrder);
        };
    repeatable.add(command);
    if (repeatable.size() > REPEATABLE_MAX) {
      repeatable.removeFirst();
    }
    return command;
  }

  /** Few change rules or depend on them: most of what can happen has nothing to do with them. */
  private Command submit(long lastOrder) {
    submitted++;
    long judgedAt =
        switch (submitted % 64) {
          case 4, 32 -> Math.max(0, lastOrder - 6);
          case 8 -> 0;
          default -> submitted < 64 ? 0 : Command.Submit.BY_THE_STORE;
        };
    return new Command.Submit(submitted % 64 == 0 ? newRule() : transaction(lastOrder), judgedAt);
  }

  private Command revocation(long lastOrder) {
    Command revoke = new Command.RevokeLease(groups.lease());
    return random.nextBoolean() ? revoke : new Command.Judged(revoke, Math.max(1, lastOrder - 6));
  }

  private static Transaction newRule() {
    Key rule = Key.of(Reserved.RULE_PREFIX + "enforced");
    Operation put = new Operation.Put(rule, Value.wrap(new byte[0]), true);
    return Transaction.blind(List.of(put));
  }

  /** Now and then measured from somewhere else than the last mark. */
  private Command tick() {
    long since = random.nextInt(4) == 0 ? random.nextLong(mark + 2) : mark;
    long grace = random.nextInt(8) == 0 ? random.nextInt(500) : 0;
    // Rows with a deadline outlast short ticks.
    int scale = groups.pools() != null && made - 5 > level09At ? 5 : 1;
    return new Command.Tick(since, (long) scale * random.nextInt(400), grace);
  }

  private RetentionChange retentionChange(long lastOrder) {
    long order = random.nextLong(lastOrder + 3);
    String name = "hold-" + random.nextInt(40);
    return switch (random.nextInt(11)) {
      case 0 ->
          new RetentionChange.SetPolicy(new RetentionPolicy(order, random.nextLong(1000), order));
      case 1, 2 ->
          new RetentionChange.PlaceHold(
              name, order, random.nextBoolean() ? 0 : random.nextInt(900));
      case 3, 4, 5, 6, 7 -> new RetentionChange.ReleaseHold(name);
      default -> new RetentionChange.MoveFloor(order);
    };
  }

  private SettingsChange settingsChange() {
    return switch (random.nextInt(4)) {
      case 0 -> new SettingsChange.RaiseLevel(FeatureLevel.V0_2);
      case 1 -> new SettingsChange.SetQuota(random.nextInt(3) * SettingsChange.SetQuota.BYTES_MIN);
      case 2 -> new SettingsChange.NoteBackup(new LastBackup(submitted % 7, submitted));
      default -> new SettingsChange.RaiseLevel(FeatureLevel.V0_3);
    };
  }

  private Command keepAlive() {
    return new Command.KeepAlive(
        Stream.generate(groups::lease).limit(random.nextInt(4)).toList(),
        Stream.generate(this::session).limit(random.nextInt(3)).toList());
  }

  private long session() {
    return clients.isEmpty() || random.nextInt(20) == 0
        ? 1 + random.nextInt(30)
        : clients.get(random.nextInt(clients.size())).session;
  }

  private Transaction transaction(long lastOrder) {
    Snapshot snapshot = snapshot(lastOrder);
    Origin origin = random.nextDouble() < sessionRate ? origin() : Origin.NONE;
    RandomPools pools = groups.pools();
    if (pools != null && made > upgradeAt && random.nextBoolean()) {
      return pools.transaction();
    }
    if (random.nextInt(100) < (made > upgradeAt ? 50 : 0)) {
      return Transaction.conditional(steps.next(lastOrder)).from(origin);
    }
    int count = 1 + (random.nextBoolean() ? 0 : random.nextInt(4));
    return new Transaction(
        origin,
        snapshot,
        mode(origin, snapshot),
        policy(count),
        groups.next(count, snapshot),
        random.nextInt(8) == 0 ? List.of(new Label("why", "random")) : List.of());
  }

  private Mode mode(Origin origin, @Nullable Snapshot snapshot) {
    if (snapshot == null) {
      return origin.hasSession() && random.nextBoolean() ? Mode.AFTER_PREVIOUS : Mode.KEYS;
    }
    return random.nextInt(10) == 0 ? Mode.JOURNAL : Mode.KEYS;
  }

  private Policy policy(int groupCount) {
    return switch (random.nextInt(4)) {
      case 0 -> Policy.INCREMENTAL;
      case 1 -> new Policy.AtLeast(1 + random.nextInt(groupCount));
      default -> Policy.ALL;
    };
  }

  private @Nullable Snapshot snapshot(long lastOrder) {
    return switch (random.nextInt(40)) {
      case 0, 1, 2, 3 -> null;
      case 4 -> new Snapshot(history, lastOrder + 1 + random.nextInt(3));
      case 5 -> new Snapshot(history + 1, lastOrder);
      case 6 -> new Snapshot(history, random.nextLong(lastOrder + 1));
      case 7, 8, 9, 10, 11, 12 -> new Snapshot(history, lastOrder);
      default -> new Snapshot(history, Math.max(0, lastOrder - random.nextInt(stalenessMax)));
    };
  }

  private Origin origin() {
    if (clients.isEmpty()) {
      return random.nextInt(4) == 0 ? new Origin(session(), 1, 0) : Origin.NONE;
    }
    Client client = clients.get(random.nextInt(clients.size()));
    client.sequence += 1 + random.nextInt(2);
    long sequence = Math.max(1, client.sequence - (random.nextInt(5) == 0 ? 3 : 0));
    long acknowledged = Math.max(0, sequence - 1 - random.nextInt(12));
    return new Origin(client.session, sequence, acknowledged);
  }
}
