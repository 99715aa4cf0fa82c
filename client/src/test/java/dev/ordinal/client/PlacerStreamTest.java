package dev.ordinal.client;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.ScriptedPlacer.Line;
import dev.ordinal.proto.store.v1.Opening;
import dev.ordinal.proto.store.v1.PlaceAnswer;
import dev.ordinal.proto.store.v1.PlaceCall;
import dev.ordinal.proto.store.v1.PlaceFrame;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.proto.store.v1.Placement;
import dev.ordinal.proto.store.v1.Queued;
import dev.ordinal.proto.store.v1.Withdrawal;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a placer's client sends when answers come late, streams break, or no leader is there. */
class PlacerStreamTest {
  private static final List<Key> NODES = List.of(Key.of("node/"));
  private static final PlacementWait PATIENT = PlacementWait.upTo(Duration.ofHours(1));

  private final ScriptedPlacer leader = new ScriptedPlacer();
  private final SkippingTransport time = SkippingTransport.stopped();
  private final OrdinalClient client = Patient.builder(List.of(leader.address())).build(time);
  private final Placer placer = client.placer(NODES);

  /** The clock must move on, or closing would wait for answers for ever. */
  @AfterEach
  void close() {
    CompletableFuture<Void> closed =
        CompletableFuture.runAsync(client::close, Thread.ofVirtual()::start);
    await()
        .until(() -> {
          time.skip(Patient.TIMEOUT);
          return closed.isDone();
        });
    leader.close();
  }

  private static PlacementRequest task(String key) {
    return PlacementRequest.of(Key.of(key), Value.of(""), Amounts.of("cpu", 1));
  }

  private static PlaceAnswer answer(long id, PlaceAnswer.Status status) {
    return PlaceAnswer.newBuilder().setId(id).setStatus(status).setText("why").build();
  }

  private static PlaceAnswer placed(long id) {
    return PlaceAnswer.newBuilder()
        .setId(id)
        .setStatus(PlaceAnswer.Status.PLACED)
        .setOrder(7)
        .addPlacements(
            Placement.newBuilder().setKey(copyFromUtf8("a")).addPools(copyFromUtf8("node/1")))
        .build();
  }

  private Line accepted() {
    Line line = leader.line();
    var _ = line.accept();
    return line;
  }

  private static void breakOff(Line line) {
    line.fail(Status.UNAVAILABLE.asRuntimeException());
  }

  private static void assertUnknown(CompletableFuture<?> call) {
    assertThatThrownBy(call::join)
        .cause()
        .isInstanceOfSatisfying(
            NotCommittedException.class,
            failure -> assertThat(failure.outcome()).isInstanceOf(Outcome.Unknown.class));
  }

  private static void assertFails(CompletableFuture<?> call, OrdinalException.Kind kind) {
    assertThatThrownBy(call::join)
        .cause()
        .isInstanceOfSatisfying(
            OrdinalException.class, failure -> assertThat(failure.kind()).isEqualTo(kind));
  }

  @Test
  void aNewStreamContinuesTheUnansweredCallsWithTheirTurnsWaitsAndLists() {
    Key[] machines = IntStream.range(0, 20).mapToObj(i -> Key.of("node/" + i)).toArray(Key[]::new);
    var calls = Stream.of("a", "b", "c").map(key -> placer.place(task(key).on(machines), PATIENT));
    CompletableFuture<PlacementResult> answered = calls.toList().getFirst();
    Line first = leader.line();
    long id = first.accept().getClient();
    assertThat(listed(first.next())).containsExactly(20, 0, 0);
    first.reply(
        PlaceReply.newBuilder()
            .addAnswers(placed(1))
            .addQueued(Queued.newBuilder().setId(2).setTurn(42))
            .setAnsweredThrough(7));
    assertThat(answered.join()).hasToString("placed a on node/1");

    breakOff(first);
    Line second = leader.line();
    time.skip(Duration.ofSeconds(1));
    Opening opening = second.accept();

    assertThat(opening.getClient()).isEqualTo(id).isNotZero();
    assertThat(opening.getAnsweredThrough()).isEqualTo(7);
    assertThat(opening.getResentThrough()).isEqualTo(3);
    PlaceFrame resent = second.next();
    assertThat(resent.getCallsList())
        .map(call -> call.getId() + " " + call.getTurn() + " " + call.getWaitMillis())
        .containsExactly("2 42 3599000", "3 0 3599000");
    assertThat(listed(resent)).containsExactly(20, 0);
  }

  private static List<Integer> listed(PlaceFrame frame) {
    return frame.getCallsList().stream()
        .map(call -> call.getTasks(0).getNeeds().getMachines().getKeysCount())
        .toList();
  }

  @Test
  void aPlacementThatComesTooLateIsUndoneBeforeItsKeyIsPlacedAgain() {
    var cancelled = placer.place(task("a"));
    Line first = accepted();
    var _ = first.next();
    cancelled.cancel(false);
    var _ = placer.place(task("a"));
    assertThat(first.next())
        .isEqualTo(
            PlaceFrame.newBuilder().addWithdrawals(Withdrawal.newBuilder().setId(1)).build());
    first.answer(placed(1));
    PlaceFrame undo =
        PlaceFrame.newBuilder()
            .addWithdrawals(Withdrawal.newBuilder().setId(1).setUndo(placed(1)))
            .build();
    assertThat(first.next()).isEqualTo(undo);

    breakOff(first);
    Line second = leader.line();

    assertThat(second.accept().getResentThrough()).isZero();
    assertThat(second.next()).isEqualTo(undo);
    second.answer(answer(1, PlaceAnswer.Status.WITHDRAWN));
    assertThat(second.next().getCallsList()).map(PlaceCall::getId).containsExactly(2L);
  }

  @Test
  void aRetryThatIsChainedToACancellationWaitsAndDelaysNoOtherKey() {
    var cancelled = placer.place(task("a"));
    Line line = accepted();
    var _ = line.next();
    var overtaking =
        cancelled.handle((_, _) -> {
          var _ = placer.place(task("a"));
          var _ = placer.place(task("b"));
          return nextKeys(line);
        });

    cancelled.cancel(false);

    assertThat(overtaking.join()).containsExactly("b");
    line.answer(answer(1, PlaceAnswer.Status.WITHDRAWN));
    assertThat(nextKeys(line)).containsExactly("a");
  }

  /** Those of the next frame that has calls. */
  private static List<String> nextKeys(Line line) {
    List<PlaceCall> calls = line.next().getCallsList();
    return calls.isEmpty()
        ? nextKeys(line)
        : calls.stream().map(call -> call.getTasks(0).getKey().toStringUtf8()).toList();
  }

  @Test
  void anUndoOutlivesAnOutage() {
    var cancelled = placer.place(task("a"));
    Line first = accepted();
    var _ = first.next();
    cancelled.cancel(false);
    var _ = first.next();
    first.answer(placed(1));
    PlaceFrame undo = first.next();
    breakOff(first);
    Line unanswered = leader.line();
    var retry = placer.place(task("a"));

    time.skip(Patient.TIMEOUT);

    assertFails(retry, OrdinalException.Kind.UNAVAILABLE);
    breakOff(unanswered);
    assertThat(accepted().next()).isEqualTo(undo);
  }

  @Test
  void aCallWithTooManyPartsFailsAlone() {
    List<PlacementRequest> gang =
        IntStream.range(0, 1024).mapToObj(i -> task("t" + i)).collect(toCollection(ArrayList::new));
    for (int i = 0; i < 64; i++) {
      Operation write = Operation.delete(Key.of("job/" + i));
      gang.replaceAll(task -> task.writing(write));
    }
    var tooLarge = placer.placeGang(gang, PATIENT);
    var _ = placer.place(task("a"));

    assertThat(nextKeys(accepted())).containsExactly("a");
    assertFails(tooLarge, OrdinalException.Kind.INVALID);
  }

  @Test
  void aWithdrawnCallIsSentAgainWithItsWithdrawal() {
    var call = placer.place(task("a"), PATIENT);
    Line first = accepted();
    var _ = first.next();
    call.cancel(false);
    var _ = first.next();

    breakOff(first);
    PlaceFrame resent = accepted().next();

    assertThat(resent.getCallsList()).map(PlaceCall::getId).containsExactly(1L);
    assertThat(resent.getWithdrawalsList()).map(Withdrawal::getId).containsExactly(1L);
  }

  @Test
  void closingStillReportsAPlacementThatCannotBeUndone() {
    var plain = placer.place(task("b"), PATIENT);
    var writing = placer.place(task("a").writing(Operation.delete(Key.of("job"))), PATIENT);
    Line line = accepted();
    var _ = line.next();

    var closed = CompletableFuture.runAsync(placer::close, Thread.ofVirtual()::start);
    assertThat(line.next().getWithdrawalsCount()).isEqualTo(2);
    line.answer(answer(1, PlaceAnswer.Status.WITHDRAWN));
    line.answer(placed(2));
    closed.join();

    assertFails(plain, OrdinalException.Kind.CLOSED);
    assertThat(writing.join().isPlaced()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"INVALID, INVALID", "DENIED, REFUSED", "OVERLOADED, OVERLOADED"})
  void aRejectedCallFailsWithItsKind(PlaceAnswer.Status status, OrdinalException.Kind kind) {
    var call = placer.place(task("a"));
    Line line = accepted();
    line.answer(answer(line.next().getCalls(0).getId(), status));

    assertFails(call, kind);
  }

  @Test
  void aSilentLeaderIsLeft() {
    var _ = placer.place(task("a"), PATIENT);
    var _ = accepted().next();

    time.skip(Duration.ofSeconds(3));

    assertThat(accepted().next().getCallsCount()).isOne();
  }

  @Test
  void anOutageEndsOnlyTheCallsWhoseWaitsAreOver() {
    var brief = placer.place(task("brief"));
    var patient = placer.place(task("a"), PATIENT);
    Line first = accepted();
    var _ = first.next();
    breakOff(first);
    var _ = leader.line();
    var unsent = placer.place(task("unsent"));

    time.skip(Patient.TIMEOUT);

    assertUnknown(brief);
    assertFails(unsent, OrdinalException.Kind.UNAVAILABLE);
    Line last = accepted();
    last.answer(placed(last.next().getCalls(0).getId()));
    assertThat(patient.join().isPlaced()).isTrue();
  }

  @Test
  void aRefusalEndsTheCallsOnlyIfANewStreamGetsItToo() {
    var call = placer.place(task("a"), PATIENT);
    Line first = accepted();
    var _ = first.next();
    first.reply(PlaceReply.newBuilder());

    first.fail(Status.UNAUTHENTICATED.asRuntimeException());
    Line second = leader.line();
    assertThat(call).isNotDone();
    var unsent = placer.place(task("b"), PATIENT);
    second.fail(Status.PERMISSION_DENIED.asRuntimeException());

    assertUnknown(call);
    assertFails(unsent, OrdinalException.Kind.REFUSED);
  }

  @Test
  void anOldStoreMustBeUpgradedButAnOldFollowerIsPassed() {
    try (ScriptedStore old = new ScriptedStore(new ModelJournal());
        OrdinalClient ofOld = Patient.connect(List.of(old.address()));
        OrdinalClient ofBoth = Patient.connect(List.of(old.address(), leader.address()))) {
      assertThatThrownBy(ofOld.placer(NODES).place(task("a"), PATIENT)::join)
          .hasMessageContaining("upgrade the store first");

      var call = ofBoth.placer(NODES).place(task("a"));
      Line line = accepted();
      line.answer(placed(line.next().getCalls(0).getId()));
      assertThat(call.join().isPlaced()).isTrue();
    }
  }

  @Test
  void pendingCallsAndFramesAreBounded() {
    IntStream.range(0, Placer.PENDING_MAX)
        .forEach(i -> {
          var _ = placer.place(task("t" + i));
        });

    assertFails(placer.place(task("more")), OrdinalException.Kind.OVERLOADED);
    assertThat(placer.pending()).isEqualTo(Placer.PENDING_MAX);
    assertThat(accepted().next().getCallsCount()).isEqualTo(4096);
  }

  @Test
  void aCallThatIsTooLargeFailsAlone() {
    Value large = Value.of(new byte[Value.BYTES_MAX]);
    List<PlacementRequest> gang =
        IntStream.range(0, 20)
            .mapToObj(i -> PlacementRequest.of(Key.of("t" + i), large, Amounts.NONE))
            .toList();
    var tooLarge = placer.placeGang(gang, PATIENT);
    var _ = placer.place(task("a"));

    assertThat(accepted().next().getCallsList()).map(PlaceCall::getTasksCount).containsExactly(1);
    assertFails(tooLarge, OrdinalException.Kind.INVALID);
  }
}
