package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.retention.Retention;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.LastBackup;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.settings.StoreSettings;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.ReadKey;
import dev.ordinal.journal.transaction.ReadRange;
import dev.ordinal.journal.transaction.Reserved;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.validation.Horizon;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The journal, written to be read. It keeps the whole state at every order ID and looks through
 * everything that ever happened to find what changed; it has no index, no cache and no storage.
 */
public final class ModelJournal {
  /** The bound on sessions from feature level 0.3 on: four of them, with a few outcomes. */
  public static final long SESSION_BYTES_MAX = 1860;

  /** The bound on the keys of one slot from feature level 0.3 on: one key. */
  public static final long SLOT_BYTES_MAX = 200;

  private final long history;
  private final Horizon.Limits limits;
  private int deletedKeysMax;
  private final ModelSessions sessions;
  private final ModelLeases leases;
  private final ModelClock clock = new ModelClock();

  private final ModelRetention retention = new ModelRetention();

  private FeatureLevel level = FeatureLevel.V0_1;
  private long quotaBytes;
  private LastBackup lastBackup = LastBackup.NONE;
  private long firstOrder;
  private long orderBeforeSlot;
  private long compactionMark;

  /** What this slot has read of ranges and values. */
  private long readInSlot;

  /** Later versions know their age. */
  private long countsAfter = Long.MAX_VALUE;

  /** At index o, all existing keys at order ID o. */
  private final List<NavigableMap<Key, KeyState>> states =
      new ArrayList<>(List.of(new TreeMap<>()));

  /** At index o, what order ID o changed; index 0 is nothing. */
  private final List<Change> changes = new ArrayList<>(List.of(new Change(0, new TreeMap<>())));

  /** The leases of the keys after each transaction, from feature level 0.3 on. */
  private final Map<Long, Map<Key, Long>> leasesAt = new HashMap<>();

  /** What one transaction of {@code session} left of the keys it changed. */
  private record Change(long session, NavigableMap<Key, KeyState> effects) {}

  public ModelJournal(
      long history,
      Horizon.Limits limits,
      int sessionsMax,
      int outcomesMax,
      int deletedKeysMax,
      ModelLeases leases) {
    this.history = history;
    this.limits = limits;
    this.deletedKeysMax = deletedKeysMax;
    this.leases = leases;
    this.sessions = new ModelSessions(sessionsMax, outcomesMax);
  }

  /** Lets the history begin at {@code order}, without rows (I12). Call it before any slot. */
  public void beginAt(long order) {
    firstOrder = order;
    while (lastOrder() < order) {
      states.add(states.getFirst());
      changes.add(changes.getFirst());
    }
    var _ = retention.apply(new RetentionChange.MoveFloor(order), order, clock);
  }

  public long lastOrder() {
    return states.size() - 1L;
  }

  public NavigableMap<Key, KeyState> state(long order) {
    return states.get((int) order);
  }

  public Retention retention() {
    return retention.retention();
  }

  /** What {@code order} changed. */
  public NavigableMap<Key, KeyState> effects(long order) {
    return changes.get((int) order).effects();
  }

  /** The order ID that last changed {@code key} in the state at {@code order}. */
  public long modifiedAt(Key key, long order) {
    return lastChange(0, order, key::equals);
  }

  /** Since when {@code key}, which {@code order} wrote, exists. */
  public KeyAge age(Key key, long order) {
    if (order <= countsAfter || !state(order).containsKey(key)) {
      return KeyAge.UNKNOWN;
    }
    if (!state(order - 1).containsKey(key)) {
      return new KeyAge(order, 1);
    }
    long prior = modifiedAt(key, order - 1);
    KeyAge before = age(key, prior);
    return before.equals(KeyAge.UNKNOWN)
        ? new KeyAge(prior, 2)
        : new KeyAge(before.createdAt(), before.writes() + 1);
  }

  /** The lease in the version of {@code key} that {@code order} wrote. */
  public long lease(Key key, long order) {
    return leasesAt.getOrDefault(order, Map.of()).getOrDefault(key, 0L);
  }

  public List<Outcome> apply(long slot, List<Command> commands) {
    orderBeforeSlot = lastOrder();
    readInSlot = 0;
    return commands.stream().map(command -> apply(slot, command)).toList();
  }

  private Outcome apply(long slot, Command command) {
    return switch (command) {
      case Command.Submit(Transaction transaction, long judgedAt, _) ->
          haveRules() && (judgedAt == 0 || haveRulesChanged(judgedAt))
              ? new Outcome.RulesChanged(lastOrder())
              : submit(slot, transaction);
      case Command.Judged(Command judged, long at) ->
          haveRules() && haveRulesChanged(at)
              ? new Outcome.RulesChanged(lastOrder())
              : apply(slot, judged);
      case Command.Stamped(Command stamped, _, _) -> apply(slot, stamped);
      case Command.OpenSession opening -> sessions.open(slot, opening);
      case Command.CloseSession closing -> sessions.close(closing);
      case Command.GrantLease(long lease, _, boolean onlyIfNew)
          when onlyIfNew && level.isAtLeast(FeatureLevel.V0_3) && leases.isAlive(lease) ->
          new Outcome.LeaseExists(lease);
      case Command.GrantLease granting -> leases.grant(granting);
      case Command.RevokeLease(long lease) ->
          leases.isAlive(lease)
              ? new Outcome.LeaseRevoked(lease, end(leases.end(List.of(lease))))
              : new Outcome.LeaseUnknown(lease);
      case Command.KeepAlive(List<Long> kept, List<Long> open) ->
          new Outcome.KeptAlive(leases.keepAlive(kept), sessions.keepAlive(slot, open));
      case Command.Tick tick -> tick(slot, tick);
      case Command.Barrier() -> clock.barrier(slot);
      case Command.Retain(RetentionChange change) -> retention.apply(change, lastOrder(), clock);
      case Command.Configure(SettingsChange change) -> configure(change);
      case Command.Malformed(String reason, _) -> new Outcome.Malformed(reason);
    };
  }

  private Outcome configure(SettingsChange change) {
    FeatureLevel needed =
        switch (change) {
          case SettingsChange.RaiseLevel(FeatureLevel wanted) -> wanted;
          case SettingsChange.SetQuota(long bytes) -> {
            quotaBytes = bytes;
            yield FeatureLevel.V0_3;
          }
          case SettingsChange.MarkCompacted(long order) -> {
            if (level.isAtLeast(FeatureLevel.V0_3) && order > compactionMark) {
              compactionMark = Math.min(order, lastOrder());
            }
            yield level;
          }
          case SettingsChange.NoteBackup(LastBackup backup) -> {
            if (level.isAtLeast(FeatureLevel.V0_3) && backup.order() >= lastBackup.order()) {
              lastBackup = backup;
            }
            yield level;
          }
        };
    level = level.isAtLeast(needed) ? level : needed;
    if (level.isAtLeast(FeatureLevel.V0_3)) {
      leases.boundBytes();
      sessions.boundBytes(SESSION_BYTES_MAX);
    }
    if (level.isAtLeast(FeatureLevel.V0_4)) {
      deletedKeysMax = Limits.BULK_KEYS_MAX;
      leases.allowBulk();
    }
    if (level.isAtLeast(FeatureLevel.V0_10)) {
      leases.useDeadlines();
    }
    if (level.isAtLeast(FeatureLevel.V0_2)) {
      countsAfter = Math.min(countsAfter, lastOrder());
    }
    retention.dropEndedHolds(clock);
    return new Outcome.Retains(retention().floor());
  }

  public StoreSettings settings() {
    return new StoreSettings(level, quotaBytes, lastBackup, compactionMark);
  }

  private boolean haveRules() {
    return states.getLast().keySet().stream().anyMatch(Reserved.RULES::contains);
  }

  private boolean haveRulesChanged(long since) {
    return since < horizon() || lastChange(since, lastOrder(), Reserved.RULES::contains) != 0;
  }

  private Outcome tick(long slot, Command.Tick tick) {
    Outcome outcome = clock.tick(slot, tick);
    if (outcome instanceof Outcome.ClockMarked(_, long millis)) {
      sessions.settle(millis);
      leases.settle(millis);
      if (!clock.isGrace()) {
        sessions.expire(millis);
        long _ = end(leases.expire());
        long _ = end(leases.expireRows());
      }
    }
    return outcome;
  }

  /** The order ID at which leases end; 0 if nothing ends with them. */
  private long end(ModelLeases.Gone gone) {
    if (gone.keys().isEmpty() && gone.claimed().isEmpty()) {
      return 0;
    }
    NavigableMap<Key, KeyState> next = new TreeMap<>(states.getLast());
    NavigableMap<Key, KeyState> effects = new TreeMap<>();
    for (Key key : gone.keys()) {
      KeyState row = Objects.requireNonNull(next.remove(key));
      effects.put(key, KeyState.DELETED);
      new ModelPools(next, effects::put, level).recount(row.allocations());
    }
    gone.claimed()
        .forEach((key, claimed) -> {
          KeyState.Counter counter = (KeyState.Counter) Objects.requireNonNull(next.get(key));
          long left = BigInteger.valueOf(counter.value()).subtract(claimed).longValueExact();
          effects.put(key, new KeyState.Counter(left, counter.bounds()));
        });
    next.replaceAll(effects::getOrDefault);
    next.values().removeIf(state -> !state.exists());
    changes.add(new Change(0, effects));
    states.add(next);
    return lastOrder();
  }

  private Outcome submit(long slot, Transaction transaction) {
    long slotBytes =
        LongStream.rangeClosed(orderBeforeSlot + 1, lastOrder()).map(this::bytesOf).sum();
    if (level.isAtLeast(FeatureLevel.V0_3)
        && slotBytes + readInSlot > SLOT_BYTES_MAX
        && (transaction.hasOperation(ModelJournal::readsMuch)
            || transaction.steps().stream().anyMatch(ModelJournal::readsMuch))) {
      return new Outcome.SlotFull();
    }
    Outcome previous = sessions.previous(transaction.origin());
    Outcome known = sessions.known(slot, transaction.origin());
    if (known != null) {
      return known;
    }
    boolean isNext =
        switch (previous) {
          case Outcome.Committed(long at, _) -> at == lastOrder();
          case Outcome.Evaluated(long at, boolean changed, _) -> changed && at == lastOrder();
          case null, default -> false;
        };
    Outcome outcome =
        transaction.mode() == Mode.AFTER_PREVIOUS && !isNext
            ? journalMoved(transaction)
            : judge(transaction);
    sessions.keep(transaction.origin(), outcome);
    return outcome;
  }

  private static boolean readsMuch(Step step) {
    return switch (step) {
      case Operation.DeleteRange _, Operation.DeleteHolders _, Operation.Reallocate _ -> true;
      case Operation operation -> operation instanceof Operation.Extend;
      case Step.Update update -> update.value() == null;
      case Step.Branch(var conditions, var then, var otherwise) ->
          conditions.stream().anyMatch(each -> each.scope() instanceof Condition.EveryKey)
              || conditions.stream().anyMatch(each -> each.operand() instanceof Condition.Content)
              || Stream.concat(then.stream(), otherwise.stream()).anyMatch(ModelJournal::readsMuch);
    };
  }

  private Outcome evaluate(Transaction transaction) {
    NavigableMap<Key, ModelPath.Facts> before = new TreeMap<>();
    states.getLast().forEach((key, state) -> before.put(key, facts(key, state)));
    ModelPath path = new ModelPath(before, deletedKeysMax);
    List<Step> writes = path.follow(transaction.steps());
    ModelDraft draft = new ModelDraft(states.getLast(), deletedKeysMax, leases, level);
    Refusal refusal =
        path.refusal() != null ? path.refusal() : first(writes, step -> perform(step, draft));
    refusal = first(refusal, draft.pools().checkOrphans());
    readInSlot += path.visitedBytes() + draft.keptBytes();
    if (refusal != null) {
      return new Outcome.Refused(List.of(new GroupOutcome.Rejected(refusal)), lastOrder());
    }
    boolean changed = !draft.effects().isEmpty();
    if (changed) {
      commit(transaction, draft);
    }
    return new Outcome.Evaluated(lastOrder(), changed, path.path());
  }

  private @Nullable Refusal perform(Step step, ModelDraft draft) {
    if (step instanceof Operation.DeleteRange(KeyRange range, _)) {
      Stream<Key> read = states.getLast().keySet().stream().filter(range::contains).sorted();
      readInSlot += 512 + read.limit(deletedKeysMax + 1).mapToLong(key -> 128 + key.length()).sum();
      Stream<Key> own = draft.touched().stream().filter(range::contains);
      readInSlot += own.mapToLong(key -> 128 + key.length()).sum();
    }
    if (step instanceof Operation.DeleteHolders(Key pool, KeyRange range)) {
      Refusal earlier = draft.meetPostponed(range);
      if (earlier != null) {
        return earlier;
      }
      List<Key> read = ModelPools.holders(states.getLast(), pool, range);
      readInSlot += 512 + read.stream().mapToLong(key -> 128 + key.length()).sum();
    }
    if (step instanceof Operation.Extend(Key key, _, _) && !draft.touched().contains(key)) {
      readInSlot += leases.remaining(key) == null ? 0 : draft.valueBytes(key);
    }
    boolean readsValue =
        step instanceof Operation.Reallocate move && !draft.touched().contains(move.key());
    long keptBefore = draft.keptBytes();
    Refusal refusal = draft.perform(step);
    readInSlot += readsValue && refusal == null ? draft.keptBytes() - keptBefore : 0;
    return refusal;
  }

  private ModelPath.Facts facts(Key key, KeyState state) {
    long order = modifiedAt(key, lastOrder());
    KeyAge age = age(key, order).equals(KeyAge.UNKNOWN) ? new KeyAge(order, 1) : age(key, order);
    return new ModelPath.Facts(
        order, age.createdAt(), age.writes(), leases.byKey().getOrDefault(key, 0L), state);
  }

  private Outcome judge(Transaction transaction) {
    if (!transaction.steps().isEmpty()) {
      return evaluate(transaction);
    }
    Snapshot snapshot = transaction.snapshot();
    if (snapshot != null) {
      List<Long> orders = readOrders(transaction, snapshot);
      if (snapshot.history() != history || orders.stream().anyMatch(o -> o > lastOrder())) {
        return new Outcome.OutOfRange(lastOrder(), history);
      }
      if (orders.stream().anyMatch(o -> o < horizon())) {
        return new Outcome.TooOld(horizon(), lastOrder());
      }
      if (transaction.mode() == Mode.JOURNAL && snapshot.order() != lastOrder()) {
        return journalMoved(transaction);
      }
    }
    ModelDraft draft = new ModelDraft(states.getLast(), deletedKeysMax, leases, level);
    List<GroupOutcome> outcomes = new ArrayList<>();
    for (Group group : transaction.groups()) {
      outcomes.add(judge(group, snapshot, draft));
    }
    long accepted = outcomes.stream().filter(o -> o instanceof GroupOutcome.Accepted).count();
    if (accepted < transaction.policy().required(outcomes.size())) {
      return new Outcome.Refused(outcomes, lastOrder());
    }
    commit(transaction, draft);
    return new Outcome.Committed(lastOrder(), outcomes);
  }

  private void commit(Transaction transaction, ModelDraft draft) {
    changes.add(new Change(transaction.origin().session(), draft.effects()));
    states.add(draft.state());
    leases.wrote(draft.tenures(), draft.claims(), clock);
    if (level.isAtLeast(FeatureLevel.V0_3)) {
      leasesAt.put(lastOrder(), leases.byKey());
    }
  }

  private Outcome journalMoved(Transaction transaction) {
    Refusal moved = new Refusal.JournalMoved(lastOrder(), changes.getLast().session());
    GroupOutcome rejected = new GroupOutcome.Rejected(moved);
    return new Outcome.Refused(
        transaction.groups().stream().map(group -> rejected).toList(), lastOrder());
  }

  private static List<Long> readOrders(Transaction transaction, Snapshot snapshot) {
    return Stream.concat(
            Stream.of(snapshot.order()),
            transaction.groups().stream()
                .flatMap(group ->
                    Stream.concat(
                        group.readKeys().stream().map(ReadKey::at),
                        group.readRanges().stream().map(ReadRange::at))))
        .toList();
  }

  private GroupOutcome judge(Group group, @Nullable Snapshot snapshot, ModelDraft draft) {
    Refusal refusal =
        first(
            first(group.readKeys(), read -> changedKey(read.key(), read.at())),
            first(group.readRanges(), read -> changedRange(read.range(), read.at())),
            first(group.guards(), draft::check));
    if (refusal != null) {
      return new GroupOutcome.Rejected(refusal);
    }
    List<Refusal> refusals = new ArrayList<>();
    for (int i = 0; i < group.alternatives().size(); i++) {
      Alternative alternative = group.alternatives().get(i);
      ModelDraft attempt = draft.copy(alternative, false);
      refusal = first(alternative.operations(), write -> changedWrite(write, group, snapshot));
      refusal = refusal != null ? refusal : perform(alternative, attempt);
      if (refusal instanceof Refusal.OnPool first
          && first.unmet() != null
          && mayPostpone(alternative)) {
        attempt = draft.copy(alternative, true);
        Refusal second = perform(alternative, attempt);
        refusal = second == null || isExhaustion(second) ? second : refusal;
      }
      if (refusal == null) {
        draft.become(attempt);
        return new GroupOutcome.Accepted(i, attempt.placements());
      }
      refusals.add(refusal);
    }
    return new GroupOutcome.Rejected(ModelDemands.ofGroup(refusals));
  }

  private @Nullable Refusal perform(Alternative alternative, ModelDraft draft) {
    Refusal refusal = first(alternative.guards(), draft::check);
    if (refusal == null) {
      refusal = first(alternative.operations(), write -> perform(write, draft));
    }
    refusal = refusal != null ? refusal : draft.meetPostponed(KeyRange.EVERYTHING);
    return first(refusal, draft.pools().checkOrphans());
  }

  private boolean mayPostpone(Alternative alternative) {
    return level.isAtLeast(FeatureLevel.V0_9)
        && alternative.operations().reversed().stream()
            .skip(1)
            .anyMatch(each -> each.demands() != null && !each.demands().isEmpty());
  }

  private static boolean isExhaustion(Refusal refusal) {
    return refusal instanceof Refusal.OnPool onPool && onPool.problem() == PoolProblem.EXHAUSTED;
  }

  private @Nullable Refusal changedWrite(
      Operation operation, Group group, @Nullable Snapshot snapshot) {
    if (snapshot == null) {
      return null;
    }
    return switch (operation) {
      case Operation.Put put -> changedKey(put.key(), put.blind(), group, snapshot);
      case Operation.Delete delete -> changedKey(delete.key(), delete.blind(), group, snapshot);
      case Operation.CreateCounter create ->
          changedKey(create.key(), create.blind(), group, snapshot);
      case Operation.SetBounds set -> changedKey(set.key(), set.blind(), group, snapshot);
      case Operation.CreatePool create -> changedKey(create.key(), create.blind(), group, snapshot);
      case Operation.ChangePool change -> changedKey(change.key(), change.blind(), group, snapshot);
      case Operation.UpdateValue(Key key, _, boolean blind) ->
          changedKey(key, blind, group, snapshot);
      case Operation.Extend(Key key, _, boolean blind) -> changedKey(key, blind, group, snapshot);
      case Operation.Reallocate(Key key, _, _, boolean blind) ->
          changedKey(key, blind, group, snapshot);
      case Operation.Add _,
          Operation.Claim _,
          Operation.SetCapacity _,
          Operation.LabelPool _,
          Operation.DeleteHolders _ ->
          null;
      case Operation.DeleteRange(KeyRange range, boolean blind) ->
          blind || group.readRanges().stream().anyMatch(read -> read.range().equals(range))
              ? null
              : changedRange(range, snapshot.order());
    };
  }

  private @Nullable Refusal changedKey(Key key, boolean blind, Group group, Snapshot snapshot) {
    return blind || group.readKeys().stream().anyMatch(read -> read.key().equals(key))
        ? null
        : changedKey(key, snapshot.order());
  }

  private @Nullable Refusal changedKey(Key key, long at) {
    long order = lastChange(at, lastOrder(), key::equals);
    if (order == 0) {
      return null;
    }
    Change change = changes.get((int) order);
    return Objects.requireNonNull(change.effects().get(key)).exists()
        ? new Refusal.Written(key, order, change.session())
        : new Refusal.Deleted(key, order, change.session());
  }

  private @Nullable Refusal changedRange(KeyRange range, long at) {
    long order = lastChange(at, lastOrder(), range::contains);
    return order == 0
        ? null
        : new Refusal.Phantom(range, order, changes.get((int) order).session());
  }

  /** The last order ID after {@code after}, through {@code through}, that changed such a key. */
  private long lastChange(long after, long through, Predicate<Key> keys) {
    for (long order = through; order > after; order--) {
      if (changes.get((int) order).effects().keySet().stream().anyMatch(keys)) {
        return order;
      }
    }
    return 0;
  }

  /** How far back orders, bytes and the floor allow to look. */
  public long horizon() {
    long order = lastOrder();
    long bytes = bytesOf(order);
    while (order > firstOrder
        && lastOrder() - order < limits.ordersMax()
        && bytes <= limits.bytesMax()) {
      order--;
      bytes += bytesOf(order);
    }
    return level.isAtLeast(FeatureLevel.V0_3) ? Math.max(order, retention().floor()) : order;
  }

  private long bytesOf(long order) {
    return changes.get((int) order).effects().keySet().stream()
        .mapToLong(key -> key.length() + 128L)
        .sum();
  }

  private static <T> @Nullable Refusal first(List<T> items, Check<T> check) {
    for (T item : items) {
      Refusal refusal = check.of(item);
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  private interface Check<T> {
    @Nullable Refusal of(T item);
  }

  private static @Nullable Refusal first(@Nullable Refusal... refusals) {
    for (Refusal refusal : refusals) {
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }
}
