package dev.ordinal.agent.network.plan;

import com.google.common.collect.Maps;
import dev.ordinal.manager.network.MachineReport;
import dev.ordinal.manager.network.PathFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the peers to probe, and judges the paths to them. The work of a round is bounded. */
public final class PathTally {
  private static final int FRESH_MAX = 16;

  /** A path is broken after this many failed rounds in a row. */
  private static final int FAILURES_MIN = 3;

  /** By instance. */
  private final SortedMap<String, Streak> failing = new TreeMap<>();

  private int turn;

  private record Streak(PathFault fault, int rounds) {}

  /** Returns the peers of the next round: some in turn, and those that have failed. */
  public List<Overlay.Site> next(List<Overlay.Site> peers) {
    List<Overlay.Site> joined =
        new ArrayList<>(peers.stream().filter(Overlay.Site::hasJoined).toList());
    failing
        .keySet()
        .retainAll(joined.stream().map(Overlay.Site::instance).collect(Collectors.toSet()));
    turn = (turn + FRESH_MAX) % Math.max(1, joined.size());
    Collections.rotate(joined, -turn);
    return Stream.concat(
            joined.stream().limit(FRESH_MAX),
            joined.stream()
                .filter(each -> failing.containsKey(each.instance()))
                .limit(MachineReport.PATHS_MAX))
        .distinct()
        .toList();
  }

  /** Notes the result of a round for one peer. */
  public void note(String instance, Optional<PathFault> fault) {
    failing.compute(
        instance,
        (_, before) ->
            fault
                .map(found ->
                    new Streak(
                        found, before == null ? 1 : Math.min(FAILURES_MIN, before.rounds() + 1)))
                .orElse(null));
  }

  public SortedMap<String, PathFault> broken() {
    return new TreeMap<>(
        Maps.transformValues(
            Maps.filterValues(failing, each -> each.rounds() == FAILURES_MIN), Streak::fault));
  }
}
