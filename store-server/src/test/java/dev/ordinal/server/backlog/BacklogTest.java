package dev.ordinal.server.backlog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.Event;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.entry.Payload;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The test stands for consensus: each hand-over is a slot, which it applies when it chooses. */
class BacklogTest implements Backlog.Output {
  private static final long MILLI = 1_000_000;
  private static final Work PUT = new Work(1, 100, 4_000, false);
  private static final Work SMALL = new Work(1, 1_000, MILLI / 20, false);
  private static final Work BULK = new Work(1, 50_000, 5 * MILLI, false);
  private static final Work DELETION = new Work(1, 40, 3_000, true);
  private static final Sender GREEDY = new Sender("", 1);
  private static final Sender PROBE = new Sender("", 2);

  private final Backlog backlog = new Backlog(new Quota(20_000, 16 << 20), this, 0);
  private final Deque<List<Long>> log = new ArrayDeque<>();
  private final List<Long> applied = new ArrayList<>();
  private final Map<Long, Dropped> dropped = new HashMap<>();
  private final Map<Long, Sender> senders = new HashMap<>();
  private final Set<Long> abandoned = new HashSet<>();
  private long now;
  private long slots;
  private double processorShare = 1;

  @Test
  void aLightClientOvertakesABulkLoadWhoseOrderIsKept() {
    List<Long> bulk = offer(GREEDY, BULK, 200);
    apply(10, 50);
    long put = offer(PROBE, PUT, 1).getFirst();
    assertThat(log).hasSizeLessThanOrEqualTo(3).endsWith(List.of(put));
    apply(191, 50);
    applied.remove((Long) put);
    assertThat(applied).isEqualTo(bulk);
    assertThat(dropped).isEmpty();
  }

  @Test
  void theStoresOwnCommandsNeverWait() {
    LongStream.range(0, 100).forEach(each -> offer(new Sender("", each), BULK, 2));
    List<Long> ticks = offer(Sender.STORE, DELETION, 2);
    assertThat(log).endsWith(List.of(ticks.getFirst()), List.of(ticks.getLast()));
  }

  @Test
  void anIdentityGainsNothingFromMoreConnections() {
    Sender modest = new Sender("modest", 0);
    LongStream.range(0, 10).forEach(each -> offer(new Sender("greedy", each), BULK, 20));
    offer(modest, BULK, 100);
    apply(120, 5);
    assertThat(countApplied(modest)).isBetween(50L, 70L);
  }

  @Test
  void anIdentityLosesNothingByManyConnections() {
    Sender modest = new Sender("modest", 0);
    offer(modest, BULK, 100);
    LongStream.range(0, 100).forEach(each -> offer(new Sender("crowd", each), BULK, 1));
    apply(40, 50);

    assertThat(countApplied(modest)).isBetween(18L, 24L);
  }

  @Test
  void aFloodOfLightSendersWaitsForALaggingQuorum() {
    offer(GREEDY, BULK, 100);
    for (int step = 0; step < 30; step++) {
      applyBeside(0, 0);
    }
    LongStream.range(10, 500).forEach(each -> offer(new Sender("", each), SMALL, 1));
    int before = applied.size();
    while (!log.isEmpty()) {
      apply(1, 1);
    }

    assertThat(applied.size() - before).isBetween(1, 100);
  }

  @Test
  void aDeletionThatWouldEndAfterItsDeadlineIsRefused() {
    offer(GREEDY, DELETION, 8);
    while (!log.isEmpty()) {
      apply(1, 6_000);
    }

    assertThat(now).isLessThan(20_000 * MILLI);
    assertThat(dropped.values()).containsOnly(Dropped.TOO_LATE);
  }

  @Test
  void aSmallDeletionIsNotJudgedByTheLargeOnesOfAnotherSender() {
    offer(GREEDY, DELETION, 1);
    apply(1, 40_000);
    offer(GREEDY, DELETION, 1);
    now += 1_500 * MILLI;
    long small = offer(PROBE, DELETION, 1).getFirst();
    apply(1, 9_000);
    assertThat(dropped).isEmpty();
    assertThat(log).containsExactly(List.of(small));
  }

  @Test
  void sendersShareTheMeasuredTimeAndNotTheNumberOfTransactions() {
    offer(GREEDY, BULK, 100);
    offer(PROBE, BULK, 100);
    for (int slot = 0; slot < 100; slot++) {
      apply(1, GREEDY.equals(senders.get(log.getFirst().getFirst())) ? 40 : 10);
    }
    assertThat(countApplied(GREEDY)).isBetween(15L, 25L);
  }

  @Test
  void largeDeletionsGoOneAtATimeWithOtherWorkBetweenThem() {
    List<Long> deletions = offer(GREEDY, DELETION, 3);
    long medium = offer(PROBE, BULK, 1).getFirst();
    apply(1, 4_000);
    assertThat(log).containsExactly(List.of(medium), List.of(deletions.get(1)));
  }

  @Test
  void deletionsThatProveSmallShareSlots() {
    offer(GREEDY, DELETION, 500);
    while (!log.isEmpty()) {
      apply(1, 1);
    }
    assertThat(applied).hasSize(500);
    assertThat(slots).isLessThan(15);
  }

  @Test
  void theWindowGrowsWithTheLatencyOfSlowDisks() {
    for (int round = 0; round < 4; round++) {
      offer(PROBE, PUT, 1);
      now += 1_000 * MILLI;
      apply(1, 0);
    }
    offer(GREEDY, new Work(1, 1_000, MILLI, false), 80);
    assertThat(backlog.waitingCommands()).isZero();
  }

  @Test
  void theWindowDoesNotGrowWithAWaitForBusyProcessors() {
    processorShare = 0.1;
    for (int round = 0; round < 20; round++) {
      offer(PROBE, BULK, 1);
      now += 300 * MILLI;
      apply(1, 100);
    }
    offer(GREEDY, new Work(1, 1_000, MILLI, false), 80);
    assertThat(log).as("transactions of 20 ms each").hasSizeBetween(2, 6);
  }

  @Test
  void aLightClientWhosePutsHavePiledUpStaysLight() {
    LongStream.range(10, 200).forEach(each -> offer(new Sender("", each), SMALL, 1));
    offer(GREEDY, BULK, 100);
    List<Long> puts = offer(PROBE, PUT, 20);
    int ahead = log.size();
    apply(ahead, 0);
    assertThat(log).containsAll(puts.stream().map(List::of).toList());
  }

  @Test
  void lightAndOrdinaryWorkShareOneWindow() {
    offer(GREEDY, new Work(1, 1_000, MILLI / 2, false), 100);
    int ordinary = log.size();
    LongStream.range(10, 500).forEach(each -> offer(new Sender("", each), SMALL, 1));
    double millis = ordinary * 5 + (log.size() - ordinary) * 0.5;
    assertThat(millis).isLessThanOrEqualTo(80);
  }

  @Test
  void whatWouldMissItsDeadlineIsRefusedBeforeThat() {
    List<Long> bulk = offer(GREEDY, BULK, 300);
    while (!log.isEmpty()) {
      apply(1, 100);
    }
    assertThat(now).isBetween(19_000 * MILLI, 20_000 * MILLI);
    assertThat(dropped.values()).containsOnly(Dropped.TOO_LATE);
    assertThat(applied).isEqualTo(bulk.subList(0, bulk.size() - dropped.size()));
  }

  @Test
  void whatNobodyAwaitsNeverEntersTheLog() {
    List<Long> bulk = offer(GREEDY, BULK, 10);
    abandoned.addAll(bulk);
    apply(2, 50);
    assertThat(log).isEmpty();
    assertThat(dropped.values()).hasSize(8).containsOnly(Dropped.ABANDONED);
  }

  @Test
  void aSenderWithoutATurnIsRefusedBeforeItTakesTheLeaderForDead() {
    offer(GREEDY, DELETION, 1);
    long second = offer(PROBE, DELETION, 1).getFirst();
    now += 2_000 * MILLI;
    sweep(0, 0);
    assertThat(dropped).isEqualTo(Map.of(second, Dropped.NO_TURN));
  }

  @Test
  void aFullQueueRefusesItsLargestSenderAndNotTheNewcomer() {
    offer(GREEDY, BULK, 400);
    long late = offer(PROBE, BULK, 1).getFirst();
    assertThat(dropped).doesNotContainKey(late).hasSizeGreaterThan(60);
    assertThat(dropped.values()).containsOnly(Dropped.QUEUE_FULL);
    assertThat(backlog.drain()).hasSize(401 - 2 - dropped.size());
    assertThat(backlog.waitingNanos()).isZero();
  }

  @Test
  void amongEqualSendersAFullQueueRefusesTheLatest() {
    for (int sender = 0; sender < 20; sender++) {
      offer(new Sender("", sender), new Work(1, (2 << 20) + 20 - sender, 8 * MILLI, false), 1);
      now++;
    }
    assertThat(dropped).isNotEmpty();
    assertThat(dropped.keySet()).allMatch(ticket -> ticket >= 20 - dropped.size());
  }

  @Test
  void bulkWorkWaitsForALaggingQuorumButALightClientDoesNot() {
    offer(GREEDY, BULK, 100);
    for (int step = 0; step < 30; step++) {
      applyBeside(0, 0);
    }
    assertThat(applied).hasSizeLessThan(20);
    offer(PROBE, PUT, 1);
    assertThat(log).hasSize(1);
    sweep(slots, slots);
    assertThat(log).hasSize(3);
  }

  @Test
  void aFollowerThatHasStoppedCostsOneShortPause() {
    offer(GREEDY, BULK, 200);
    for (int step = 0; step < 200; step++) {
      applyBeside(slots, 0);
    }
    assertThat(applied).hasSizeBetween(180, 199);
  }

  private List<Long> offer(Sender sender, Work work, int count) {
    List<Long> tickets = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long ticket = senders.size();
      senders.put(ticket, sender);
      tickets.add(ticket);
      Waiter waiter = Waiter.of(sender, now, 20_000 * MILLI, () -> abandoned.contains(ticket));
      Event.Proposed proposed = new Event.Proposed(ticket, List.of(Payload.EMPTY));
      backlog.offer(new Request(proposed, work, waiter), now);
    }
    return tickets;
  }

  private void apply(int count, long millisEach) {
    for (int i = 0; i < count; i++) {
      List<Long> slot = log.removeFirst();
      backlog.decided(slot, now);
      List.copyOf(log).forEach(next -> backlog.decided(next, now));
      now += millisEach * MILLI;
      slots++;
      applied.addAll(slot);
      long nanos = millisEach * MILLI;
      backlog.applied(slot, new ApplyTime(nanos, (long) (nanos * processorShare)), now);
    }
  }

  /** Lets 50 ms pass, while the followers have applied these slots. */
  private void applyBeside(long first, long second) {
    if (log.isEmpty()) {
      now += 50 * MILLI;
    } else {
      apply(1, 50);
    }
    sweep(first, second);
  }

  private void sweep(long first, long second) {
    backlog.sweep(new Backlog.Progress(slots, List.of(first, second), 2), now);
  }

  private long countApplied(Sender sender) {
    return applied.stream().filter(ticket -> sender.equals(senders.get(ticket))).count();
  }

  @Override
  public void propose(List<Event.Proposed> together) {
    log.add(together.stream().map(Event.Proposed::ticket).toList());
  }

  @Override
  public void refuse(Event.Proposed proposal, Dropped why) {
    assertThat(dropped.put(proposal.ticket(), why)).isNull();
  }
}
