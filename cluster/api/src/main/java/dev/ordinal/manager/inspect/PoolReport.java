package dev.ordinal.manager.inspect;

import dev.ordinal.engine.capacity.Member;
import dev.ordinal.engine.capacity.PoolView;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What {@code cluster why} and the console say about a machine pool.
 *
 * @param problems what somebody should look at, as sentences
 * @param machines those that may exist
 * @param decisions the newest first
 */
public record PoolReport(
    String provider,
    String summary,
    List<String> problems,
    List<Line> machines,
    List<PoolState.Decision> decisions) {
  private static final int MACHINES_NAMED_MAX = 20;

  /** A machine, with its phase in a word. A machine without work is {@code idle}. */
  public record Line(String name, String state, @Nullable String instance) {
    private static Line of(PoolMachine machine) {
      boolean isIdle = machine.phase() == PoolMachine.Phase.READY && machine.due() != null;
      return new Line(machine.name(), isIdle ? "idle" : machine.phase().word(), machine.instance());
    }
  }

  /** Returns a report for each pool of a cluster. It reads no job. */
  public static List<PoolReport> all(Catalog seen, String cluster) {
    return MachinePoolRows.of(seen, cluster).isEmpty()
        ? List.of()
        : new PoolViews(seen, cluster).stored().stream().map(view -> of(seen, view)).toList();
  }

  private static PoolReport of(Catalog seen, PoolView view) {
    MachinePool pool = view.pool();
    List<PoolMachine> machines =
        view.members().stream().map(Member::machine).filter(PoolMachine::mayExist).toList();
    List<String> problems = new ArrayList<>(hindrances(seen, view));
    view.whyOff()
        .map(why -> List.of("It creates no machines: %s.".formatted(why)))
        .orElseGet(() ->
            view.state().obstacles().stream()
                .map("Some work gets no machine: %s."::formatted)
                .toList())
        .forEach(problems::add);
    List<String> undeleted =
        machines.stream()
            .filter(each -> each.failedDeletions() > 0)
            .map(PoolMachine::name)
            .toList();
    List<String> homes =
        view.members().stream()
            .filter(each -> each.seen().hasData() && !each.seen().hasWork())
            .map(each -> each.machine().name())
            .toList();
    if (!homes.isEmpty()) {
      problems.add(
          "Only the data of a service keeps %s; see 'ordinal cluster volume'."
              .formatted(Phrases.some(homes)));
    }
    if (!undeleted.isEmpty()) {
      problems.add(
          "The command to delete %s fails, and is repeated.".formatted(Phrases.some(undeleted)));
    }
    return new PoolReport(
        pool.provider(),
        "The pool of %s has %s, and may have %s to %s. Each offers %s."
            .formatted(
                pool.provider(),
                Phrases.count(machines.size(), "machine"),
                pool.min(),
                pool.max(),
                pool.size().words()),
        problems,
        machines.stream().map(Line::of).toList(),
        view.state().decisions().reversed());
  }

  /** Returns what delays the machines that a pool wants to create. */
  static List<String> hindrances(Catalog seen, PoolView view) {
    List<String> sentences = new ArrayList<>();
    if (MachinePoolRows.scaler(seen).isEmpty()) {
      sentences.add(
          "No server scales the pools. Each server needs the file providers/%s.conf."
              .formatted(view.provider()));
    }
    PoolState.Trouble trouble = view.state().trouble();
    if (trouble != null) {
      sentences.add(
          "New machines of %s have failed %s, so it tries one at a time. %s"
              .formatted(
                  view.provider(), Phrases.count(trouble.failures(), "time"), trouble.last()));
    }
    return sentences;
  }

  Diagnosis diagnosis(Moment now) {
    List<String> sentences = new ArrayList<>(List.of(summary));
    sentences.addAll(problems);
    machines.stream()
        .limit(MACHINES_NAMED_MAX)
        .forEach(each -> sentences.add("%s is %s.".formatted(each.name, each.state)));
    decisions.forEach(each ->
        sentences.add("%s ago: %s".formatted(Phrases.between(each.at(), now), each.text())));
    return new Diagnosis(
        problems.isEmpty() ? Diagnosis.Cause.OK : Diagnosis.Cause.BLOCKED, sentences, null);
  }
}
