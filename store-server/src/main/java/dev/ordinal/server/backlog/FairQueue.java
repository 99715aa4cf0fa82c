package dev.ordinal.server.backlog;

import dev.ordinal.consensus.core.Quota;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The waiting entries, in the order of weighted fair queueing. A flow's virtual time advances by
 * the cost of its proposals, times the number of active flows of its identity. The flow whose first
 * entry would be done earliest goes next, so a small entry of a quiet flow overtakes all bulk work.
 *
 * <p>Invariant: a flow is lined up in the lane of its first entry, if it has one.
 */
final class FairQueue {
  /** A flow pays for at most this much of its past work. */
  private static final long DEBT_NANOS_MAX = Duration.ofSeconds(2).toNanos();

  private static final int RESTING_MAX = 4_096;

  private static final Comparator<Flow> BY_DUE =
      Comparator.<Flow>comparingLong(flow -> flow.due).thenComparingLong(flow -> flow.turn);

  private final CostModel costs;
  private final Function<Flow, Lane> laneOf;
  private final Map<Sender, Flow> flows = new HashMap<>();
  private final Map<String, Integer> activeFlows = new HashMap<>();
  private final Map<Lane, NavigableSet<Flow>> lines = new EnumMap<>(Lane.class);

  /** Inactive flows. While others wait, a flow must not shed its debt between two proposals. */
  private final SequencedSet<Flow> resting = new LinkedHashSet<>();

  private long virtualNow;
  private long turns;
  private int commands;
  private long bytes;
  private long nominalNanos;

  FairQueue(CostModel costs, Function<Flow, Lane> laneOf) {
    this.costs = costs;
    this.laneOf = laneOf;
    for (Lane lane : Lane.values()) {
      lines.put(lane, new TreeSet<>(BY_DUE));
    }
  }

  int commands() {
    return commands;
  }

  long nominalNanos() {
    return nominalNanos;
  }

  void add(Request request, long nowNanos) {
    Flow flow = flows.computeIfAbsent(request.waiter().sender(), Flow::new);
    if (!flow.isActive()) {
      resting.remove(flow);
      activeFlows.merge(flow.sender.identity(), 1, Integer::sum);
    }
    Entry entry = new Entry(request, flow, nowNanos);
    flow.waiting.addLast(entry);
    count(entry, 1);
    if (flow.waiting.size() == 1) {
      flow.served = Math.max(flow.served, virtualNow);
      flow.progressNanos = nowNanos;
      lineUp(flow);
    }
  }

  private void count(Entry entry, int sign) {
    Work work = entry.work();
    commands += sign * work.commands();
    bytes += sign * work.bytes();
    nominalNanos += sign * work.nanos();
    entry.flow.waitingCommands += sign * work.commands();
    entry.flow.waitingBytes += sign * work.bytes();
  }

  /** The entry that is next in {@code lane}; null if there is none. */
  @Nullable Entry first(Lane lane) {
    NavigableSet<Flow> line = line(lane);
    return line.isEmpty() ? null : line.getFirst().waiting.getFirst();
  }

  /** The flows that have waiting entries. */
  List<Flow> waitingFlows() {
    List<Flow> all = new ArrayList<>();
    lines.values().forEach(all::addAll);
    return all;
  }

  /** Takes the first entry of {@code flow} to propose it, and charges the estimate. */
  Entry take(Flow flow) {
    long earliest = flow.served;
    for (NavigableSet<Flow> line : lines.values()) {
      earliest = line.isEmpty() ? earliest : Math.min(earliest, line.getFirst().served);
    }
    virtualNow = Math.max(virtualNow, earliest);
    Entry entry = flow.waiting.getFirst();
    entry.estimateNanos = costs.estimate(entry.work());
    flow.served += entry.estimateNanos * weight(flow);
    flow.flying++;
    flow.flyingNanos += entry.work().nanos();
    return removeFirst(flow);
  }

  Entry removeFirst(Flow flow) {
    leaveLine(flow);
    Entry entry = flow.waiting.removeFirst();
    count(entry, -1);
    resume(flow);
    return entry;
  }

  /** {@code entry} has left consensus, and has cost {@code nanos}. */
  void settle(Entry entry, long nanos, long nowNanos) {
    Flow flow = entry.flow;
    leaveLine(flow);
    flow.served += (nanos - entry.estimateNanos) * weight(flow);
    flow.flying--;
    flow.flyingNanos -= entry.work().nanos();
    flow.progressNanos = nowNanos;
    resume(flow);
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
                Comparator.comparingLong(
                    flow -> (byBytes ? flow.waitingBytes : flow.waitingCommands) * weight(flow)))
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

  private long weight(Flow flow) {
    return activeFlows.getOrDefault(flow.sender.identity(), 1);
  }

  private NavigableSet<Flow> line(Lane lane) {
    return Objects.requireNonNull(lines.get(lane));
  }

  private void leaveLine(Flow flow) {
    if (!flow.waiting.isEmpty()) {
      line(flow.waiting.getFirst().lane).remove(flow);
    }
  }

  private void lineUp(Flow flow) {
    long weight = weight(flow);
    Entry first = flow.waiting.getFirst();
    first.lane = flow.sender.equals(Sender.STORE) ? Lane.URGENT : laneOf.apply(flow);
    flow.served = Math.min(flow.served, virtualNow + DEBT_NANOS_MAX * weight);
    flow.due = flow.served + costs.scaled(first.work().nanos()) * weight;
    flow.turn = ++turns;
    line(first.lane).add(flow);
  }

  private void resume(Flow flow) {
    if (!flow.waiting.isEmpty()) {
      lineUp(flow);
    } else if (!flow.isActive()) {
      activeFlows.computeIfPresent(flow.sender.identity(), (_, n) -> n == 1 ? null : n - 1);
      resting.add(flow);
    }
    while (resting.size() > (commands == 0 ? 0 : RESTING_MAX)) {
      flows.remove(resting.removeFirst().sender);
    }
    if (flows.isEmpty()) {
      virtualNow = 0;
    }
  }
}
