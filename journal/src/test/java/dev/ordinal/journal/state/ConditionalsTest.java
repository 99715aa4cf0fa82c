package dev.ordinal.journal.state;

import static dev.ordinal.journal.transaction.Condition.Comparison.EQUAL;
import static dev.ordinal.journal.transaction.Condition.Comparison.GREATER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.journal.Commands;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.store.MemoryStateStore;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Condition;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.Step;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.journal.validation.Horizon;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What conditional transactions and range deletions promise, one example each, with the real
 * limits.
 */
final class ConditionalsTest {
  private static final Command UPGRADE =
      new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3));
  private static final KeyRange JOBS = KeyRange.under(Key.of("job/"));
  private static final Key A = Key.of("a");
  private static final Value LARGEST = Value.wrap(new byte[Limits.STANDARD.valueBytesMax()]);
  private static final long LEASE = 7;

  private final MemoryStateStore store =
      new MemoryStateStore(Head.initial(1, Horizon.Limits.SMALL));
  private final StateMachine machine = StateMachine.open(store);

  @Test
  void conditionsSeeTheStateBeforeAndWritesSeeEachOther() {
    apply(UPGRADE);
    Step nested = when(on(A, GREATER, new Condition.Writes(0)), put("seen"));
    Step keep = new Step.Update(A, null, null);

    assertThat(evaluate(put("a"), when(absent(A), nested, keep)))
        .isEqualTo(new Outcome.Evaluated(1, true, List.of(true, false)));
    assertThat(store.existingIn(KeyRange.EVERYTHING, 9)).containsExactly(A);
  }

  @Test
  void whatChangesNothingGetsNoOrderId() {
    apply(UPGRADE, Commands.put("a", "1"));
    Key missing = Key.of("missing");

    assertThat(evaluate(when(absent(A), put("a"))))
        .isEqualTo(new Outcome.Evaluated(1, false, List.of(false)));
    assertThat(evaluate(put("missing"), new Operation.Delete(missing, true), deleteJobs()))
        .isEqualTo(new Outcome.Evaluated(1, false, List.of()));
    assertThat(store.head().order().order()).isEqualTo(1);
  }

  @Test
  void aKeyFromBeforeTheLevelHasItsLeaseInConditionsAndAfterAnUpdate() {
    Operation leased = new Operation.Put(A, Value.of("1"), true, new Tenure.Leased(LEASE));
    apply(new Command.GrantLease(LEASE, 1_000), Commands.submit(leased), UPGRADE);
    assertThat(store.latest(A)).extracting(Version::lease).isEqualTo(Version.NO_LEASE);

    Step update = new Step.Update(A, Value.of("2"), null);
    assertThat(evaluate(when(on(A, EQUAL, new Condition.LeaseId(LEASE)), update)))
        .isEqualTo(new Outcome.Evaluated(2, true, List.of(true)));
    assertThat(store.latest(A))
        .isEqualTo(new Version(2, new KeyState.Stored(Value.of("2")), new KeyAge(1, 2), LEASE));
    assertThat(apply(new Command.RevokeLease(LEASE))).isEqualTo(new Outcome.LeaseRevoked(LEASE, 3));
  }

  @Test
  void theDigestOfARecordCoversItsLeases() {
    KeyState state = new KeyState.Stored(Value.of("1"));
    assertThat(
            Stream.of(Version.NO_LEASE, LEASE, -LEASE)
                .map(lease -> List.of(new Effect(A, state, 0, KeyAge.UNKNOWN, lease)))
                .map(effects -> new Digests().ofRecord(Digest.START, 1, effects)))
        .doesNotHaveDuplicates();
  }

  @Test
  void aRangeIsReadUpToItsBoundOrItsFirstKeyThatFails() {
    int keysMax = Capacity.STANDARD.deletedKeysMax();
    apply(UPGRADE, putJobs(0, keysMax, Value.of("done")));
    Condition allDone = onJobs(EQUAL, new Condition.Content(Value.of("done")));
    assertThat(evaluate(when(allDone))).isEqualTo(new Outcome.Evaluated(1, false, List.of(true)));
    assertThat(evaluate(when(allDone), when(allDone))).isEqualTo(tooLarge(JOBS, 1));

    apply(putJobs(keysMax, keysMax + 1, Value.of("done")));
    assertThat(evaluate(put("a"), when(allDone))).isEqualTo(tooLarge(JOBS, 2));
    assertThat(evaluate(when(onJobs(EQUAL, new Condition.Writes(0)))))
        .isEqualTo(new Outcome.Evaluated(2, false, List.of(false)));
  }

  @Test
  void largeValuesBoundWhatConditionsReadAndWhatUpdatesKeep() {
    apply(UPGRADE, putJobs(0, 21, LARGEST));
    Step visit = when(onJobs(GREATER, new Condition.Content(Value.of(""))));
    assertThat(evaluate(visit)).isInstanceOf(Outcome.Evaluated.class);
    apply(putJobs(21, 22, LARGEST));
    assertThat(evaluate(visit)).isEqualTo(tooLarge(JOBS, 2));
    assertThat(evaluate(when(onJobs(GREATER, new Condition.Writes(0)))))
        .isInstanceOf(Outcome.Evaluated.class);
    Step compare = when(on(job(0), EQUAL, new Condition.Content(Value.of(""))));
    assertThat(evaluate(Collections.nCopies(22, compare).toArray(Step[]::new)))
        .isEqualTo(tooLarge(KeyRange.of(job(0)), 2));

    assertThat(evaluate(keep(0), keep(1), keep(2))).isEqualTo(tooLarge(KeyRange.of(job(2)), 2));
    Command twoKept = submit(keep(0), keep(1));
    assertThat(apply(twoKept, twoKept, twoKept)).isEqualTo(new Outcome.SlotFull());
    assertThat(apply(twoKept, twoKept, submit(put("a")))).isInstanceOf(Outcome.Evaluated.class);
  }

  @Test
  void rangesWithoutKeysCountTowardsTheSlot() {
    apply(UPGRADE);
    Step empty = when(onJobs(EQUAL, new Condition.Writes(0)));
    for (Step step : List.of(empty, deleteJobs())) {
      Command many = submit(Collections.nCopies(3_000, step).toArray(Step[]::new));
      assertThat(apply(many, many, many)).isInstanceOf(Outcome.Evaluated.class);
      assertThat(apply(many, many, many, many)).isEqualTo(new Outcome.SlotFull());
    }
  }

  @Test
  void deletionsThatOverlapOrAreRefusedCountTheKeysThatTheyRead() {
    apply(UPGRADE, putJobs(0, 4_000, Value.of("")));
    assertThat(evaluate(Collections.nCopies(100, deleteJobs()).toArray(Step[]::new)))
        .isEqualTo(tooLarge(JOBS, 1));

    apply(putJobs(4_000, 5_000, Value.of("")));
    assertThat(apply(Collections.nCopies(9, submit(deleteJobs())).toArray(Command[]::new)))
        .isEqualTo(new Outcome.SlotFull());
  }

  @Test
  void theRangeDeletionsOfAPlainTransactionAreBoundedFromTheLevelOn() {
    apply(putJobs(0, 4_000, Value.of("")));
    Command overlapping =
        Commands.submit(Collections.nCopies(100, deleteJobs()).toArray(Operation[]::new));
    assertThat(apply(overlapping)).isInstanceOf(Outcome.Committed.class);

    apply(UPGRADE, putJobs(0, 4_000, Value.of("")));
    assertThat(apply(overlapping)).isEqualTo(tooLarge(JOBS, 3));
  }

  @Test
  void refusedAlternativesCountTheKeysThatTheyRead() {
    apply(UPGRADE, putJobs(0, 4_097, Value.of("")));
    KeyRange empty = KeyRange.under(A);
    List<Alternative> tries = new ArrayList<>(Collections.nCopies(1_000, deleting(JOBS)));
    tries.add(deleting(empty));
    Command refused = plain(new Group(List.of(), List.of(), List.of(), tries));

    assertThat(apply(refused)).isEqualTo(tooLarge(empty, 1));
    assertThat(apply(refused, refused)).isEqualTo(new Outcome.SlotFull());
  }

  @Test
  void aRangeDeletionCountsTheKeysThatItsTransactionHasWritten() {
    apply(UPGRADE);
    Stream<Operation> puts =
        IntStream.range(0, 3_000).mapToObj(i -> new Operation.Put(job(i), Value.of(""), true));
    Operation[] operations =
        Stream.concat(puts, Collections.nCopies(100, deleteJobs()).stream())
            .toArray(Operation[]::new);

    assertThat(apply(Commands.submit(operations))).isEqualTo(tooLarge(JOBS, 0));
    assertThat(evaluate(operations)).isEqualTo(tooLarge(JOBS, 0));
  }

  private static Alternative deleting(KeyRange range) {
    return new Alternative(List.of(), List.of(new Operation.DeleteRange(range, true)));
  }

  private static Command plain(Group group) {
    return new Command.Submit(
        new Transaction(Origin.NONE, null, Mode.KEYS, Policy.ALL, List.of(group), List.of()));
  }

  @Test
  void theDecoderBoundsNestingStepsAndConditions() {
    assertThat(decoded(nested(Limits.BRANCH_DEPTH_MAX))).isInstanceOf(Command.Submit.class);
    assertThat(decoded(nested(Limits.BRANCH_DEPTH_MAX + 1)))
        .isEqualTo(new Command.Malformed(new Limits.Breach("nested branches", 33, 32)));
    assertThat(decoded(when(absent(A), Collections.nCopies(4096, put("a")).toArray(Step[]::new))))
        .isEqualTo(new Command.Malformed(new Limits.Breach("steps", 4097, 4096)));
    assertThat(decoded(new Step.Branch(Collections.nCopies(4097, absent(A)), List.of(), List.of())))
        .isEqualTo(new Command.Malformed(new Limits.Breach("conditions", 4097, 4096)));
  }

  /** Built from bytes, because an encoder would overflow its stack too. */
  @ParameterizedTest
  @ValueSource(ints = {49, 200, 5_000})
  void deepNestingIsMalformedAndOverflowsNoStack(int depth) {
    ByteString step = ByteString.EMPTY;
    for (int i = 0; i < depth; i++) {
      step = field(3, field(2, step));
    }
    assertThat(CommandCodec.decodeSent(CommandCodec.submit(field(11, step))))
        .isInstanceOf(Command.Malformed.class);
  }

  private static ByteString field(int number, ByteString message) {
    var field = UnknownFieldSet.Field.newBuilder().addLengthDelimited(message).build();
    return UnknownFieldSet.newBuilder().addField(number, field).build().toByteString();
  }

  private static Step nested(int depth) {
    return depth == 0 ? put("a") : when(absent(A), nested(depth - 1));
  }

  private static Command decoded(Step step) {
    return CommandCodec.decodeSent(CommandEncoder.encode(submit(step)));
  }

  private static Outcome tooLarge(KeyRange range, long order) {
    return new Outcome.Refused(
        List.of(new GroupOutcome.Rejected(new Refusal.RangeTooLarge(range))), order);
  }

  private static Key job(int number) {
    return Key.of("job/" + number);
  }

  private static Step keep(int job) {
    return new Step.Update(job(job), null, Tenure.FOREVER);
  }

  private static Command putJobs(int from, int until, Value value) {
    return Commands.submit(
        IntStream.range(from, until)
            .mapToObj(i -> new Operation.Put(job(i), value, true))
            .toArray(Operation[]::new));
  }

  private static Operation deleteJobs() {
    return new Operation.DeleteRange(JOBS, true);
  }

  private static Step put(String key) {
    return new Operation.Put(Key.of(key), Value.of("1"), true);
  }

  private static Condition absent(Key key) {
    return on(key, EQUAL, new Condition.CreatedAt(0));
  }

  private static Condition on(Key key, Condition.Comparison how, Condition.Operand operand) {
    return new Condition(new Condition.OneKey(key), how, operand);
  }

  private static Condition onJobs(Condition.Comparison how, Condition.Operand operand) {
    return new Condition(new Condition.EveryKey(JOBS), how, operand);
  }

  private static Step when(Condition condition, Step... then) {
    return new Step.Branch(List.of(condition), List.of(then), List.of());
  }

  private static Command submit(Step... steps) {
    return new Command.Submit(Transaction.conditional(List.of(steps)));
  }

  private Outcome evaluate(Step... steps) {
    return apply(submit(steps));
  }

  /** Applies one slot, and returns its last outcome. */
  private Outcome apply(Command... commands) {
    long slot = store.head().slot().slot() + 1;
    Applied applied = machine.apply(slot, Commands.entryHash(slot), List.of(commands));
    store.write(applied.changes());
    return applied.outcomes().getLast();
  }
}
