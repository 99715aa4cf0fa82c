package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.codec.OutcomeCodec;
import dev.ordinal.journal.model.JournalCoverage;
import dev.ordinal.journal.model.ModelJournal;
import dev.ordinal.journal.model.ModelLeases;
import dev.ordinal.journal.model.RandomCommands;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Interlude;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Label;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.validation.Horizon;
import dev.ordinal.journal.validation.Modifications;
import dev.ordinal.journal.validation.Validator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/**
 * One seed: slots of random commands go through the machine under test and through the model; now
 * and then the store is flushed or crashes, and what was lost is applied again.
 */
final class JournalRun {
  static final Horizon.Limits HORIZON = new Horizon.Limits(16, 4000);
  private static final Capacity CAPACITY =
      new Capacity(
          4,
          6,
          3,
          new Capacity.Leasing(5, 7, 3, 8, 2),
          new Capacity.Bytes(
              ModelLeases.BYTES_MAX, ModelJournal.SESSION_BYTES_MAX, ModelJournal.SLOT_BYTES_MAX));
  private static final long HISTORY = 0x0123_4567_89ab_cdefL;
  private static final int SLOTS = 40;

  /** Some histories begin here, as after a restore (I12). */
  private static final int RESTORED_ORDER = 5;

  /** So that there is something to collect. */
  private static final Command KEEP_LITTLE =
      new Command.Retain(new RetentionChange.SetPolicy(new RetentionPolicy(8, 0, 0)));

  /** As in production: verdicts from the index. */
  static final Variant INDEXED = new Variant(6, (stored, index) -> index, UnaryOperator.identity());

  /** The same at feature level 0.7, where most transactions use pools. */
  static final Variant POOLS =
      new Variant(6, (stored, index) -> index, UnaryOperator.identity(), true);

  /** Verdicts from storage alone. A slot holds one command, so that all is stored when judged. */
  static final Variant STORED =
      new Variant(1, (stored, index) -> new StoredModifications(stored), UnaryOperator.identity());

  /**
   * How modifications are found, how many commands a slot may hold for it, and what the machine
   * takes a command for.
   */
  record Variant(
      int commandsMax,
      BiFunction<StateStore, Modifications, Modifications> source,
      UnaryOperator<Command> heard,
      boolean usesPools) {
    /** Without pools. */
    Variant(
        int commandsMax,
        BiFunction<StateStore, Modifications, Modifications> source,
        UnaryOperator<Command> heard) {
      this(commandsMax, source, heard, false);
    }
  }

  /** Where the stores of a run come from. */
  interface Stores {
    StateStore create(Head initial);

    StateStore crash(StateStore store, RandomGenerator random);
  }

  private final Variant variant;
  private final JournalCoverage coverage;
  private final Stores stores;
  private final RandomGenerator random;
  private final RandomCommands commands;
  private final ModelJournal model;
  private final ModelLeases leases = new ModelLeases(5, 7, 3, 8, 2);

  /** What each slot held and what it came to; index 0 is slot 1. */
  private final List<List<Command>> log = new ArrayList<>();

  private final List<Applied> applied = new ArrayList<>();
  private final Map<Origin, Outcome> committed = new HashMap<>();

  /** How often a step of collecting follows a slot; in some runs never. */
  private final double collectRate;

  private final FollowingBackup backup;

  private StateStore store;
  private StateMachine machine;
  private long flushedSlot;

  /** When the store was opened. */
  private long collectedBefore;

  JournalRun(long seed, Variant variant, JournalCoverage coverage, Stores stores) {
    this.variant = variant;
    this.coverage = coverage;
    this.stores = stores;
    this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    this.commands = new RandomCommands(random, HISTORY, variant.usesPools());
    this.collectRate = random.nextInt(3) == 0 ? 0 : random.nextDouble();
    this.model =
        new ModelJournal(
            HISTORY,
            HORIZON,
            CAPACITY.sessionsMax(),
            CAPACITY.outcomesMax(),
            CAPACITY.deletedKeysMax(),
            leases);
    this.collectedBefore = Math.floorMod(seed, 4) == 3 ? RESTORED_ORDER : 0;
    model.beginAt(collectedBefore);
    this.store = stores.create(Beginnings.at(collectedBefore, Head.initial(HISTORY, HORIZON)));
    this.machine = open();
    this.backup = new FollowingBackup(store.head());
  }

  private StateMachine open() {
    return StateMachine.open(
        store, CAPACITY, index -> new Validator(variant.source().apply(store, index), HISTORY));
  }

  void run() {
    for (int i = 0; i < SLOTS; i++) {
      applyNext();
      if (i % 2 == 0) {
        store.save();
      }
      if (random.nextDouble() < collectRate) {
        int orders = 1 + random.nextInt(5);
        collect(orders == 5 ? Integer.MAX_VALUE : orders);
      }
      if (random.nextInt(6) == 0) {
        flushedSlot = store.flush();
      }
      if (random.nextInt(8) == 0) {
        crashAndReplay();
      }
      if (random.nextInt(4) == 0) {
        checks().readsAt(random.nextLong(floor(), model.lastOrder() + 1), random);
      }
    }
    if (collectRate > 0) {
      collect(Integer.MAX_VALUE);
    }
    for (long order = floor(); order <= model.lastOrder(); order++) {
      checks().readsAt(order, random);
    }
    checks().records();
    checks().removed(collectedBefore);
    store.close();
  }

  /** As upkeep does, beside which any subscriber may be in the way. */
  private void collect(int ordersMax) {
    Head head = store.head();
    long pin = random.nextInt(3) == 0 ? random.nextLong(model.lastOrder() + 1) : Long.MAX_VALUE;
    long through = head.retention().dispensable(head.horizon().order(), pin, 0);
    if (store.collect(Math.min(through, store.collectedThrough() + ordersMax))) {
      coverage.saw("collected");
    }
  }

  private long floor() {
    return model.retention().floor();
  }

  private JournalChecks checks() {
    return new JournalChecks(store, model);
  }

  private void applyNext() {
    List<Command> batch = new ArrayList<>();
    if (log.isEmpty()) {
      batch.add(KEEP_LITTLE);
    }
    for (Command command : commands.next(model.lastOrder())) {
      if (batch.size() < variant.commandsMax()) {
        batch.add(throughTheWire(command));
      }
    }
    List<@Nullable Outcome> foregone = foregone(batch);
    long slot = log.size() + 1L;
    Applied result = machine.apply(slot, hashOf(slot), heard(batch));
    store.write(result.changes());
    log.add(batch);
    applied.add(result);
    checkOutcomes(slot, batch, result.outcomes());
    checkLeases();
    checks().pools();
    result.changes().records().forEach(record -> coverage.saw(record, model));
    backup.follow(store, machine, slot % 3 == 0);
    assertThat(store.head().retention())
        .as("%s: slot %d", Check.RETENTION, log.size())
        .isEqualTo(model.retention());
    assertThat(store.head().settings()).isEqualTo(model.settings());
    assertThat(store.head().horizon().order()).isEqualTo(model.horizon());
    if (floor() > 0) {
      coverage.saw("floor moved");
    }
    commands.observe(result.outcomes());
    for (int i = 0; i < batch.size(); i++) {
      check(batch.get(i), foregone.get(i), result.outcomes().get(i));
    }
  }

  private List<Command> heard(List<Command> batch) {
    return batch.stream().map(variant.heard()).toList();
  }

  private void checkOutcomes(long slot, List<Command> batch, List<Outcome> outcomes) {
    List<Outcome> expected = model.apply(slot, batch);
    assertThat(outcomes).as("outcomes of slot %d: %s", slot, batch).hasSameSizeAs(expected);
    for (int i = 0; i < outcomes.size(); i++) {
      assertThat(outcomes.get(i))
          .as("%s: command %d of slot %d: %s", checkOf(batch.get(i)), i, slot, batch)
          .isEqualTo(expected.get(i));
    }
  }

  private static Check checkOf(Command command) {
    if (command instanceof Command.Submit(Transaction transaction, _, _)) {
      return transaction.isConditional() ? Check.EVALUATION : Check.VERDICT;
    }
    return command instanceof Command.Tick || command instanceof Command.Barrier
        ? Check.CLOCK
        : Check.OUTCOME;
  }

  /**
   * A key that ends with a lease exists, and one whose lease has ended does not. What is claimed of
   * counters is what the model says.
   */
  private void checkLeases() {
    Map<Long, List<Key>> found = new TreeMap<>();
    Map<ModelLeases.Claim, Long> claimed = new HashMap<>();
    for (LeaseImage image : store.leases()) {
      long lease = image.header().id();
      found.put(lease, image.keys());
      image
          .claims()
          .forEach((key, amount) -> claimed.put(new ModelLeases.Claim(lease, key), amount));
    }
    assertThat(found.keySet())
        .as("%s: slot %d", Check.LIVE_LEASES, log.size())
        .isEqualTo(leases.keys().keySet());
    assertThat(found).as("%s: slot %d", Check.LEASED_KEYS, log.size()).isEqualTo(leases.keys());
    assertThat(machine.grantedLeases())
        .isEqualTo(found.keySet().stream().filter(id -> id > 0).toList());
    assertThat(claimed).as("%s: slot %d", Check.CLAIMS, log.size()).isEqualTo(leases.claims());
    assertThat(model.state(model.lastOrder()).keySet())
        .containsAll(found.values().stream().flatMap(List::stream).toList());
    for (JournalRecord last : store.recordsAfter(Math.max(floor(), model.lastOrder() - 1), 1)) {
      if (last.labels().contains(new Label("cause", "lease-ended"))) {
        last.effects()
            .forEach(effect ->
                coverage.saw(
                    effect.state() instanceof KeyState.Counter
                        ? "a claim taken back"
                        : "keys of a lease deleted"));
      }
    }
  }

  private static Command throughTheWire(Command command) {
    if (command instanceof Command.Barrier) {
      return command;
    }
    Command decoded = CommandCodec.decode(CommandEncoder.encode(command));
    assertThat(decoded).isEqualTo(command);
    return decoded;
  }

  /** What a leader would say before the batch; it does not ask for a second copy on its way. */
  private List<@Nullable Outcome> foregone(List<Command> batch) {
    List<@Nullable Outcome> outcomes = new ArrayList<>();
    Set<Origin> onTheirWay = new HashSet<>();
    for (Command command : batch) {
      boolean asked =
          command instanceof Command.Submit(Transaction transaction, _, _)
              && (!transaction.origin().hasSession() || onTheirWay.add(place(transaction)));
      outcomes.add(
          asked && command instanceof Command.Submit(Transaction transaction, _, _)
              ? machine.precheck(transaction)
              : null);
    }
    return outcomes;
  }

  private static Origin place(Transaction transaction) {
    return new Origin(transaction.origin().session(), transaction.origin().sequence(), 0);
  }

  private void check(Command command, @Nullable Outcome foregone, Outcome outcome) {
    coverage.saw(outcome);
    assertThat(OutcomeCodec.decode(OutcomeCodec.encode(outcome))).isEqualTo(outcome);
    if (!(command instanceof Command.Submit(Transaction transaction, _, _))) {
      return;
    }
    if (foregone instanceof Outcome.Refused || foregone instanceof Outcome.TooOld) {
      coverage.saw("foregone");
      assertThat(outcome)
          .as("foregone refusal %s of %s (I14)", foregone, transaction)
          .isNotInstanceOf(Outcome.Committed.class);
      assertThat(committed)
          .as("what is refused at the door never committed (I17)")
          .doesNotContainKey(place(transaction));
    }
    boolean tookEffect =
        outcome instanceof Outcome.Committed || outcome instanceof Outcome.Evaluated;
    if (tookEffect && transaction.origin().hasSession()) {
      Origin place = place(transaction);
      Outcome first = committed.putIfAbsent(place, outcome);
      assertThat(first == null || first.equals(outcome))
          .as("one order ID for %s, not %s and %s (I17)", place, first, outcome)
          .isTrue();
      coverage.saw(first == null ? "first answer" : "repeat answered");
      coverage.saw("committed in mode " + transaction.mode());
    }
  }

  private void crashAndReplay() {
    checks().removed(collectedBefore);
    store = stores.crash(store, random);
    collectedBefore = store.collectedThrough();
    checks().recordsAfterCursor();
    machine = open();
    long from = store.head().slot().slot() + 1;
    assertThat(from).as("flushed through slot %d", flushedSlot).isGreaterThan(flushedSlot);
    for (long slot = from; slot <= log.size(); slot++) {
      coverage.saw("replayed");
      Applied again = machine.apply(slot, hashOf(slot), heard(log.get((int) slot - 1)));
      store.write(again.changes());
      assertThat(withoutInterludes(again))
          .as("slot %d, replayed", slot)
          .isEqualTo(withoutInterludes(applied.get((int) slot - 1)));
    }
  }

  /** After a restart, the first interlude lists all leases. {@link #backup} checks its meaning. */
  private static Applied withoutInterludes(Applied applied) {
    Changes all = applied.changes();
    List<JournalRecord> records = all.records().stream().map(JournalRun::withoutInterlude).toList();
    return new Applied(
        new Changes(all.head(), records, all.sessions(), all.leases(), all.expiries()),
        applied.outcomes());
  }

  private static JournalRecord withoutInterlude(JournalRecord it) {
    SideEffects side = Objects.requireNonNull(it.side());
    SideEffects own = new SideEffects(Interlude.NONE, side.leases(), side.ties());
    return new JournalRecord(
        it.order(), it.origin(), it.labels(), it.effects(), it.digest(), it.bytesBefore(), own);
  }

  private static Digest hashOf(long slot) {
    return Digest.wrap(ByteBuffer.allocate(Digest.BYTES).putLong(slot).array());
  }
}
