package dev.ordinal.chaos.workload;

import dev.ordinal.chaos.history.PlacerJudge;
import dev.ordinal.chaos.history.Range;
import dev.ordinal.chaos.history.SeenAmounts;
import dev.ordinal.chaos.history.SeenChange;
import dev.ordinal.chaos.history.SeenDemand;
import dev.ordinal.chaos.history.SeenGuard;
import dev.ordinal.chaos.history.SeenRequest;
import dev.ordinal.chaos.history.SeenTransaction;
import dev.ordinal.simulation.conditions.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What the clients of the placer and their rival want. A few small machines are mostly full, so
 * calls wait. One more machine, the gate, fits a single task of the line, and no other task.
 */
public final class PlacerWork {
  public static final String GATE = PlacerJudge.MACHINES + "gate";

  /** The tasks of the line, which are all equal. */
  public static final String LINE = PlacerJudge.KEYS + "line/";

  /** How many calls wait in the line. */
  public static final int LINE_LENGTH = 5;

  /** The rival leaves these tasks alone, so the row of a withdrawn call would stay for good. */
  private static final String WITHDRAWN = PlacerJudge.KEYS + "withdrawn/";

  private static final List<String> MACHINES =
      Stream.of("1", "2", "3").map(name -> PlacerJudge.MACHINES + name).toList();
  private static final SeenAmounts MACHINE = new SeenAmounts(4, 0);
  private static final SeenAmounts QUOTA = new SeenAmounts(6, 0);
  private static final SeenAmounts OF_GATE = new SeenAmounts(0, 1);
  private static final SeenAmounts TOO_LARGE = new SeenAmounts(100, 0);

  /** So few that calls and the rival often want the same. */
  private static final int TASK_KEYS = 30;

  private static final long LINE_WAIT_MILLIS = Duration.ofDays(1).toMillis();

  private PlacerWork() {}

  /** Creates the pools, and occupies the gate. It is refused the second time. */
  public static SeenTransaction setUp() {
    List<SeenChange> changes = new ArrayList<>();
    MACHINES.forEach(machine -> changes.add(new SeenChange.CreatePool(machine, MACHINE)));
    changes.add(new SeenChange.CreatePool(PlacerJudge.QUOTA, QUOTA));
    changes.add(new SeenChange.CreatePool(GATE, OF_GATE));
    changes.add(allocation(LINE + PlacerJudge.RIVAL, OF_GATE, List.of(GATE)));
    return ofRival(List.of(), changes);
  }

  /** Any call but those of the line. */
  public static SeenRequest request(String name, long waitMillisMax, Chance chance) {
    boolean isWithdrawn = chance.oneIn(4);
    int first = chance.between(1, TASK_KEYS);
    List<String> tasks =
        IntStream.range(0, chance.pick(1, 1, 1, 2, 3))
            .mapToObj(i -> isWithdrawn ? WITHDRAWN + name + "/" + i : task(first + i))
            .toList();
    Set<SeenRequest.Feature> features = EnumSet.allOf(SeenRequest.Feature.class);
    features.removeIf(_ -> chance.oneIn(2));
    if (isWithdrawn) {
      features.remove(SeenRequest.Feature.UNDER_MACHINE);
    }
    long waitMillis = chance.oneIn(5) ? 0 : chance.between(1L, waitMillisMax);
    if (waitMillis == 0) {
      features.remove(SeenRequest.Feature.RESERVING);
    }
    return new SeenRequest(name, tasks, size(chance), waitMillis, chance.pick(0, 0, 1), features);
  }

  /** Whether its client withdraws it soon. If that comes too late, it must {@link #end} it. */
  public static boolean isToBeWithdrawn(SeenRequest request) {
    return request.tasks().getFirst().startsWith(WITHDRAWN);
  }

  /** A call that waits for the gate. */
  public static SeenRequest inLine(String name) {
    return new SeenRequest(name, List.of(LINE + name), OF_GATE, LINE_WAIT_MILLIS, 0, Set.of());
  }

  /** A call that is answered at once, and has no effect. */
  public static SeenRequest hopeless(String task) {
    return new SeenRequest(task, List.of(task), TOO_LARGE, 0, 0, Set.of());
  }

  /** The rival places a task, or ends all tasks of a machine, whatever their clients know. */
  public static SeenTransaction rivalry(Chance chance) {
    if (chance.oneIn(2)) {
      Range tasks = Range.under(PlacerJudge.TASKS);
      return ofRival(
          List.of(), List.of(new SeenChange.DeleteHolders(chance.pick(MACHINES), tasks)));
    }
    String task = task(chance.between(1, TASK_KEYS));
    return ofRival(
        List.of(new SeenGuard.Absent(task)), List.of(allocation(task, size(chance), MACHINES)));
  }

  /** Ends the task that holds the gate. */
  public static SeenTransaction freeGate() {
    return ofRival(List.of(), List.of(new SeenChange.DeleteHolders(GATE, Range.under(LINE))));
  }

  /** Ends the tasks of a call that was to be withdrawn. */
  public static SeenTransaction end(SeenRequest request) {
    Range rows = Range.under(WITHDRAWN + request.name() + "/");
    return ofRival(List.of(), List.of(new SeenChange.Delete(rows)));
  }

  private static String task(int number) {
    return "%s%02d".formatted(PlacerJudge.TASKS, number);
  }

  private static SeenAmounts size(Chance chance) {
    return new SeenAmounts(chance.pick(1, 1, 2, 4), 0);
  }

  private static SeenChange allocation(String key, SeenAmounts size, List<String> pools) {
    return new SeenChange.Allocate(
        key, PlacerJudge.RIVAL, null, List.of(new SeenDemand(size, pools)));
  }

  private static SeenTransaction ofRival(List<SeenGuard> guards, List<SeenChange> changes) {
    return new SeenTransaction(PlacerJudge.RIVAL, null, guards, changes);
  }
}
