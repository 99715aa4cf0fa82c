package dev.ordinal.server.backlog;

import dev.ordinal.consensus.core.Quota;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The waiting entries, in the order of fair queueing on two levels. The identity that has been
 * served least goes next. Within it, the flow whose first entry would be done earliest goes next,
 * so a small entry of a quiet flow overtakes all bulk work.
 *
 * <p>Invariant: a flow is lined up in the lane of its first entry, if it has one. A share is lined
 * up in the lanes of all its flows.
 */
final class FairQueue {
  /** Among flows whose sizes differ by less, the latest entry goes and not one near its turn. */
  private static final int SAME_BYTES = 4 << 10;

  private static final int RESTING_MAX = 4_096;

  private static final Comparator<Share> BY_SERVED =
      Comparator.<Share>comparingLong(share -> share.served).thenComparingLong(share -> share.turn);

  private final CostModel costs;
  private final Function<Flow, Lane> laneOf;
  private final Map<Sender, Flow> flows = new HashMap<>();
  private final Map<String, Share> shares = new HashMap<>();
  private final Lines<Share> lines = new Lines<>(BY_SERVED, share -> share.served);

  /** Inactive flows. While others wait, a flow must not shed its debt between two proposals. */
  private final SequencedSet<Flow> resting = new LinkedHashSet<>();

  private long turns;
  private int commands;
  private long bytes;
  private long nominalNanos;

  FairQueue(CostModel costs, Function<Flow, Lane> laneOf) {
    this.costs = costs;
    this.laneOf = laneOf;
  }

  int commands() {
    return commands;
  }

  long nominalNanos() {
    return nominalNanos;
  }

  void add(Request request, long nowNanos) {
    Flow flow = flows.computeIfAbsent(request.waiter().sender(), this::newFlow);
    Share share = flow.share;
    if (!flow.isActive()) {
      resting.remove(flow);
      share.activeFlows++;
    }
    Entry entry = new Entry(request, flow, nowNanos);
    count(entry, 1);
    if (!flow.waiting.isEmpty()) {
      flow.waiting.addLast(entry);
      return;
    }
    leaveLines(flow);
    share.served = share.lines.isEmpty() ? lines.withoutSavings(share.served) : share.served;
    flow.served = share.lines.withoutSavings(flow.served);
    flow.progressNanos = nowNanos;
    flow.waiting.addLast(entry);
    resume(flow);
  }

  private Flow newFlow(Sender sender) {
    Share share = shares.computeIfAbsent(sender.identity(), _ -> new Share());
    share.flows++;
    return new Flow(sender, share);
  }

  private void count(Entry entry, int sign) {
    Work work = entry.work();
    commands += sign * work.commands();
    bytes += sign * work.bytes();
    nominalNanos += sign * work.nanos();
    entry.flow.waitingCommands += sign * work.commands();
    entry.flow.waitingBytes += sign * work.bytes();
    entry.flow.nominalNanos += sign * work.nanos();
  }

  /** The entry that is next in {@code lane}; null if there is none. */
  @Nullable Entry first(Lane lane) {
    NavigableSet<Share> line = lines.of(lane);
    return line.isEmpty() ? null : line.getFirst().lines.of(lane).getFirst().waiting.getFirst();
  }

  /** Whether the first entry of {@code lane} has had less of its share than {@code entry}. */
  boolean hasEarlier(Lane lane, Entry entry) {
    Entry rival = first(lane);
    if (rival == null) {
      return false;
    }
    return rival.flow.share == entry.flow.share
        ? rival.flow.served < entry.flow.served
        : rival.flow.share.served < entry.flow.share.served;
  }

  /** The flows that have waiting entries. */
  List<Flow> waitingFlows() {
    List<Flow> all = new ArrayList<>();
    for (Lane lane : lines.lanes()) {
      lines.of(lane).forEach(share -> all.addAll(share.lines.of(lane)));
    }
    return all;
  }

  /** Takes the first entry of {@code flow} to propose it, and charges the estimate. */
  Entry take(Flow flow) {
    lines.advance(flow.share);
    flow.share.lines.advance(flow);
    Entry entry = flow.waiting.getFirst();
    entry.estimateNanos = costs.estimate(entry.work());
    flow.flying++;
    flow.nominalNanos += entry.work().nanos();
    return removeFirst(flow, entry.estimateNanos);
  }

  Entry removeFirst(Flow flow) {
    return removeFirst(flow, 0);
  }

  private Entry removeFirst(Flow flow, long chargedNanos) {
    leaveLines(flow);
    charge(flow, chargedNanos);
    Entry entry = flow.waiting.removeFirst();
    count(entry, -1);
    resume(flow);
    return entry;
  }

  /** {@code entry} has left consensus, and has cost {@code nanos}. */
  void settle(Entry entry, long nanos, long nowNanos) {
    Flow flow = entry.flow;
    leaveLines(flow);
    charge(flow, nanos - entry.estimateNanos);
    flow.flying--;
    flow.openEndedNanos = entry.work().isOpenEnded() ? nanos : flow.openEndedNanos;
    flow.nominalNanos -= entry.work().nanos();
    flow.progressNanos = nowNanos;
    resume(flow);
  }

  private static void charge(Flow flow, long nanos) {
    flow.served += nanos;
    flow.share.served += nanos;
  }

  /**
   * If the queue exceeds {@code bounds}, removes the last entry of the flow that takes the most for
   * its share. A single entry may have any size.
   */
  @Nullable Entry removeExcess(Quota bounds) {
    if (bounds.admit(commands, bytes)) {
      return null;
    }
    boolean byBytes = bytes > bounds.bytesMax();
    Flow largest =
        waitingFlows().stream()
            .max(
                Comparator.<Flow>comparingLong(flow ->
                        (byBytes ? flow.waitingBytes / SAME_BYTES : flow.waitingCommands)
                            * flow.share.activeFlows)
                    .thenComparingLong(flow -> flow.waiting.getLast().arrivedNanos))
            .orElseThrow();
    if (largest.waiting.getLast().work().commands() == commands) {
      return null;
    }
    if (largest.waiting.size() == 1) {
      return removeFirst(largest);
    }
    Entry last = largest.waiting.removeLast();
    count(last, -1);
    return last;
  }

  /** Takes {@code flow} and its share out of the lines, until {@link #resume}. */
  private void leaveLines(Flow flow) {
    for (Lane lane : flow.share.lines.lanes()) {
      lines.of(lane).remove(flow.share);
    }
    if (!flow.waiting.isEmpty()) {
      flow.share.lines.of(flow.waiting.getFirst().lane).remove(flow);
    }
  }

  private void resume(Flow flow) {
    if (!flow.waiting.isEmpty()) {
      lineUp(flow);
    } else if (!flow.isActive()) {
      flow.share.activeFlows--;
      resting.add(flow);
    }
    lineUp(flow.share);
    while (resting.size() > (commands == 0 ? 0 : RESTING_MAX)) {
      forget(resting.removeFirst());
    }
  }

  private void lineUp(Flow flow) {
    Entry first = flow.waiting.getFirst();
    first.lane = flow.sender.equals(Sender.STORE) ? Lane.URGENT : laneOf.apply(flow);
    flow.served = flow.share.lines.withBoundedDebt(flow.served);
    flow.due = flow.served + costs.scaled(first.work().nanos());
    flow.turn = ++turns;
    flow.share.lines.of(first.lane).add(flow);
  }

  private void lineUp(Share share) {
    share.served = lines.withBoundedDebt(share.served);
    share.turn = ++turns;
    for (Lane lane : share.lines.lanes()) {
      if (!share.lines.of(lane).isEmpty()) {
        lines.of(lane).add(share);
      }
    }
  }

  private void forget(Flow flow) {
    flows.remove(flow.sender);
    if (--flow.share.flows == 0) {
      shares.remove(flow.sender.identity());
    }
  }
}
