package dev.ordinal.server.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which connection gives way when memory is short. */
class LedgerTest {
  private static final int KIB = 1 << 10;

  private final Ledger ledger =
      new Ledger(new MemoryLimits(3 * Account.CONNECTION_BYTES, 800 * KIB, 100 * KIB, 1_000));
  private final List<String> evicted = new ArrayList<>();

  private Account open(String name) {
    return Objects.requireNonNull(ledger.open(() -> evicted.add(name)));
  }

  @Test
  void connectionsStayWithinTheFileLimitEvenIfEvictedOnesAreSlowToClose() {
    Ledger few = new Ledger(new MemoryLimits(1L << 30, 1L << 30, 1L << 30, 2));
    long opened =
        IntStream.range(0, 1_000).filter(i -> few.open(() -> evicted.add("c" + i)) != null).count();
    assertThat(few.openConnections()).isEqualTo(2);
    assertThat(evicted).startsWith("c0", "c1");
    assertThat(opened).isLessThan(50);
  }

  @Test
  void aLowFileLimitKeepsHalfForTheReplicaAndAHighOneOnlyWhatItNeeds() {
    assertThat(new FileLimit(1_024))
        .returns(448L, FileLimit::clients)
        .returns(64L, FileLimit::peers);
    assertThat(new FileLimit(65_536).clients()).isGreaterThan(50_000);
  }

  @Test
  void theLargestHolderIsEvictedAndNobodyReadsUntilItHasGone() {
    Account large = open("large");
    Account small = open("small");
    large.addHeap(700 * KIB);
    small.addHeap(100 * KIB);
    small.addHeap(100 * KIB);
    assertThat(evicted).containsExactly("large");
    assertThat(small.mayRead()).isFalse();
    large.close();
    assertThat(small.mayRead()).isTrue();
  }

  @Test
  void unreadAnswersHaveABoundOfTheirOwn() {
    open("reader").addHeap(500 * KIB);
    open("deaf").addUnsent(80 * KIB);
    open("slow").addUnsent(30 * KIB);
    assertThat(evicted).containsExactly("deaf");
  }

  @Test
  void aNewConnectionReplacesTheLongestIdleOneAndNoBusyOne() {
    open("busy").setCalls(1);
    Account recent = open("recent");
    open("idle");
    recent.setCalls(1);
    recent.setCalls(0);
    open("new").setCalls(1);
    assertThat(evicted).containsExactly("idle");

    recent.setCalls(1);
    assertThat(ledger.open(() -> {})).isNull();
    assertThat(ledger.shed()).isEqualTo(2);
  }

  @Test
  void callsLeaveRoomForRequestsAndForOtherConnections() {
    Account greedy = open("greedy");
    greedy.setCalls(500 * KIB / Account.CALL_BYTES);
    Account modest = open("modest");
    modest.setCalls(1);
    assertThat(greedy.hasRoomForCall()).isFalse();
    assertThat(modest.hasRoomForCall()).isTrue();
    assertThat(modest.hasRoom(150 * KIB)).isTrue();
  }

  @Test
  void aClosedConnectionCountsNothing() {
    Account gone = open("gone");
    gone.setCalls(5);
    gone.addHeap(KIB);
    gone.close();
    gone.addHeap(-KIB);
    gone.setCalls(0);
    assertThat(ledger.heapBytes()).isZero();
    assertThat(ledger.standing().bytes()).isZero();
    assertThat(ledger.openConnections()).isZero();
  }
}
