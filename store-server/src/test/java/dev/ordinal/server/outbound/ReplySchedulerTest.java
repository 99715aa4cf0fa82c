package dev.ordinal.server.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.server.memory.Account;
import io.grpc.Context;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Who may send when: clients here take what they were sent when the test says so. */
class ReplySchedulerTest {
  private static final long MIB = 1 << 20;

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Outbound outbound = new Outbound(timer, Duration.ofDays(1));
  private final ReplyScheduler turns = outbound.scheduler();
  private final List<String> sent = new ArrayList<>();

  @AfterEach
  void close() {
    outbound.close();
    timer.shutdownNow();
  }

  private CallFlow callOn(ClientConnection connection) {
    return new CallFlow(outbound, connection, Context.ROOT.withCancellation(), true, null);
  }

  private CallFlow callOfAnother() {
    return callOn(new ClientConnection(Account.CLOSED));
  }

  /** A call that asks for something long. */
  private CallFlow ask(String name, TrafficClass traffic, long bytes, ClientConnection connection) {
    CallFlow call = callOn(connection);
    turns.add(traffic, call, () -> call.send(bytes, () -> sent.add(name)));
    return call;
  }

  /** Makes whatever there is capacity for. */
  private List<String> proceed() {
    sent.clear();
    for (Runnable next = turns.poll(); next != null; next = turns.poll()) {
      next.run();
    }
    return List.copyOf(sent);
  }

  @Test
  void aClientThatReadsNothingGetsItsShareAndOthersGoOn() {
    ClientConnection deaf = new ClientConnection(Account.CLOSED);
    List<CallFlow> unread = new ArrayList<>();
    for (int i = 0; i < 2_000; i++) {
      unread.add(ask("unread " + i, TrafficClass.PAGE, MIB, deaf));
    }
    assertThat(proceed()).hasSize(4);
    assertThat(turns.size()).isEqualTo(1_996);

    CallFlow other = ask("other", TrafficClass.PAGE, MIB, new ClientConnection(Account.CLOSED));
    assertThat(proceed()).containsExactly("other");
    other.taken(() -> true);
    unread.getFirst().taken(() -> true);
    assertThat(proceed()).containsExactly("unread 4");
  }

  @Test
  void allTogetherAreBoundedAndLeaveRoomForWhatIsMoreUrgent() {
    for (int i = 0; i < 1_000; i++) {
      ask("state", TrafficClass.STATE, MIB, new ClientConnection(Account.CLOSED));
    }
    assertThat(proceed()).hasSize(8);
    for (int i = 0; i < 1_000; i++) {
      ask("page", TrafficClass.PAGE, MIB, new ClientConnection(Account.CLOSED));
    }
    assertThat(proceed()).hasSize(8).containsOnly("page");
    assertThat(outbound.bytes()).isBetween(16 * MIB, 17 * MIB);
    ask("news", TrafficClass.INTERACTIVE, 100, new ClientConnection(Account.CLOSED));
    assertThat(proceed()).containsExactly("news");
  }

  @Test
  void connectionsTakeTurnsWhateverEachAsksFor() {
    ClientConnection greedy = new ClientConnection(Account.CLOSED);
    ClientConnection modest = new ClientConnection(Account.CLOSED);
    for (int i = 0; i < 3; i++) {
      ask("greedy", TrafficClass.PAGE, 1, greedy);
    }
    ask("modest", TrafficClass.PAGE, 1, modest);
    assertThat(proceed()).containsExactly("greedy", "modest", "greedy", "greedy");
  }

  @Test
  void whatHasBegunIsCompletedBeforeOthersBegin() {
    ask("another state", TrafficClass.STATE, 1, new ClientConnection(Account.CLOSED));
    ask("the rest", TrafficClass.STATE_REST, 1, new ClientConnection(Account.CLOSED));
    assertThat(proceed()).containsExactly("the rest", "another state");
  }

  @Test
  void aStreamThatNobodyReadsHoldsUpNoOtherCallOfItsClient() {
    ClientConnection connection = new ClientConnection(Account.CLOSED);
    CallFlow stream = ask("first page", TrafficClass.PAGE, 1, connection);
    assertThat(proceed()).containsExactly("first page");
    turns.add(TrafficClass.PAGE, stream, () -> stream.send(1, () -> sent.add("second page")));
    ask("other", TrafficClass.PAGE, 1, connection);
    assertThat(proceed()).containsExactly("other");
    stream.taken(() -> true);
    assertThat(proceed()).containsExactly("second page");
  }

  @Test
  void aCallThatEndsWhileItWaitsIsForgotten() {
    ClientConnection connection = new ClientConnection(Account.CLOSED);
    CallFlow left = ask("left", TrafficClass.PAGE, MIB, connection);
    ask("stayed", TrafficClass.PAGE, MIB, connection);
    left.end();
    assertThat(proceed()).containsExactly("stayed");
    left.send(MIB, () -> sent.add("too late"));
    assertThat(sent).containsExactly("stayed");
    assertThat(outbound.bytes()).isBetween(MIB, MIB + 1_000);
  }

  @Test
  void anAnswerThatCannotBeMadeHoldsUpNoOther() {
    turns.add(
        TrafficClass.PAGE,
        callOfAnother(),
        () -> {
          throw new IllegalStateException("planted");
        });
    ask("next", TrafficClass.PAGE, 1, new ClientConnection(Account.CLOSED));
    turns.add(TrafficClass.STATE, callOfAnother(), turns::close);
    turns.work();
    assertThat(sent).containsExactly("next");
  }

  @Test
  void whoLeavesMuchLyingHasToGoWhenOthersWaitAndNotBefore() {
    ClientConnection connection = new ClientConnection(Account.CLOSED);
    long later = System.nanoTime() + Duration.ofDays(2).toNanos();
    ask("slow", TrafficClass.INTERACTIVE, 1, connection);
    for (int i = 0; i < 4; i++) {
      ask("unread", TrafficClass.PAGE, MIB, connection);
    }
    assertThat(proceed()).hasSize(5);
    outbound.poll(later);
    assertThat(outbound.cancelledCalls()).isZero();

    ask("waiting", TrafficClass.PAGE, MIB, connection);
    assertThat(proceed()).isEmpty();
    outbound.poll(later);
    assertThat(outbound.cancelledCalls()).isEqualTo(4);
  }

  @Test
  void shortAnswersWaitInOrderOnceTooManyLieUnread() {
    ClientConnection connection = new ClientConnection(Account.CLOSED);
    List<CallFlow> calls = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      CallFlow call = callOn(connection);
      int number = i;
      call.send(MIB / 8, () -> sent.add("answer " + number));
      call.close(() -> sent.add("end " + number));
      calls.add(call);
    }
    int before = (int) sent.stream().filter(each -> each.startsWith("answer")).count();
    assertThat(before).isBetween(60, 70);

    CallFlow other = callOfAnother();
    other.send(1, () -> sent.add("other"));
    assertThat(sent.getLast()).isEqualTo("other");
    other.end();

    calls.getFirst().end();
    assertThat(sent.subList(sent.size() - 2, sent.size()))
        .containsExactly("answer " + before, "end " + before);
    calls.forEach(CallFlow::end);
    assertThat(outbound.bytes()).isZero();
  }

  /** gRPC takes a good end without an answer for a fault of the server. */
  @Test
  void aCallThatHasEndedIsNeitherAnsweredNorClosed() {
    CallFlow call = callOfAnother();
    call.end();
    call.send(MIB, () -> sent.add("answer"));
    call.close(() -> sent.add("end"));
    assertThat(sent).isEmpty();
  }
}
