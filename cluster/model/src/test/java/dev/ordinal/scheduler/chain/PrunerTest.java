package dev.ordinal.scheduler.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.scheduler.chain.Strategy.Amount;
import dev.ordinal.scheduler.chain.Strategy.Binpack;
import dev.ordinal.scheduler.chain.Strategy.SpreadOverAttribute;
import dev.ordinal.scheduler.chain.Strategy.SpreadOverInstances;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class PrunerTest {
  private static final String ZONE = "ecs.availability-zone";
  private static final Need SMALL = new Need(100, 100, List.of(), List.of());

  private static final List<Instance> INSTANCES =
      List.of(instance("a1", 500, "a"), instance("a2", 300, "a"), instance("b1", 400, "b"));

  private static Instance instance(String id, int free, String zone) {
    return new Instance(
        id,
        true,
        new Instance.Agent(true, "1.0", "", 0),
        new Free(free, free, new TreeSet<>()),
        new TreeMap<>(Map.of(ZONE, zone)),
        new TreeMap<>());
  }

  /** The instances that give up {@code count} of {@code tasks}. */
  private static List<String> prune(int count, List<String> tasks, Strategy... strategies) {
    Pruner pruner = new Pruner(INSTANCES, List.of(strategies), SMALL, tasks);
    List<String> left = new ArrayList<>(tasks);
    List<String> chosen = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String next = pruner.next(new TreeSet<>(left));
      left.remove(next);
      chosen.add(next);
    }
    return chosen;
  }

  @Test
  void theFullestZoneGivesUpFirstAndInItTheFullestInstance() {
    List<String> tasks = List.of("a1", "a2", "a2", "b1", "b1");
    assertThat(prune(3, tasks, new SpreadOverAttribute(ZONE), new SpreadOverInstances()))
        .containsExactly("a2", "b1", "a1");
  }

  @Test
  void ofPackedInstancesTheOneWithMostLeftIsEmptied() {
    List<String> tasks = List.of("a1", "a1", "a2", "b1");
    assertThat(prune(3, tasks, new Binpack(Amount.CPU))).containsExactly("a1", "a1", "b1");
  }

  @Test
  void onlyCandidatesGiveUpButAllTasksCount() {
    Pruner pruner =
        new Pruner(
            INSTANCES,
            List.of(new SpreadOverAttribute(ZONE)),
            SMALL,
            List.of("a1", "a2", "b1", "b1", "b1"));
    assertThat(pruner.next(new TreeSet<>(List.of("a2")))).isEqualTo("a2");
    assertThat(pruner.next(new TreeSet<>(List.of("a1", "b1")))).isEqualTo("b1");
  }
}
