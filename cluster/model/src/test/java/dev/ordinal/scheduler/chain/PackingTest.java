package dev.ordinal.scheduler.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Shares of GPUs, and the strategies that look at all resources. */
class PackingTest {
  private static final Rules RULES = new Rules("", List.of(), false, List.of());
  private static final Strategy LEAST = new Strategy.LeastFragmented();

  private static Need need(long cpu, String gpus, String... models) {
    return new Need(
        cpu, 0, List.of(), List.of(), GpuNeed.parse(gpus).ofModels(List.of(models)), List.of());
  }

  /** Its model is its ID. */
  private static Instance instance(String id, long cpu, int... free) {
    List<Gpu> gpus =
        IntStream.range(0, free.length).mapToObj(i -> new Gpu("g" + i, free[i])).toList();
    return new Instance(
        id,
        true,
        new Instance.Agent(true, "", "", 0),
        new Free(cpu, 100, new TreeSet<>(), gpus),
        new TreeMap<>(Map.of(Gpu.MODEL, id)),
        new TreeMap<>());
  }

  private static String chosen(Fleet fleet, Need need, Strategy strategy) {
    return new Planner(fleet, new Random(1))
        .tryPlace(need, RULES, Choice.by(strategy))
        .orElseThrow()
        .id();
  }

  @Test
  void anAmountIsWholeDevicesOrThousandthsOfOne() {
    for (String amount : List.of("0.001", "0.25", "1", "10", "999")) {
      assertThat(GpuNeed.parse(amount).amount()).isEqualTo(amount);
    }
    for (String amount : List.of("", "0", "0.000", "0.0005", "1.5", "-1", "1000", "0,5")) {
      assertThatThrownBy(() -> GpuNeed.parse(amount)).hasMessageContaining("'" + amount + "'");
    }
  }

  @Test
  void aShareTakesTheFullestDeviceAndIsNeverSplit() {
    Instance host = instance("a", 9, 600, 200, 400);
    Need small = need(1, "0.3");
    assertThat(host.free().gpusFor(small.gpu())).containsExactly("g2");
    assertThat(host.with(small, "").without(small, "", List.of("g2"))).isEqualTo(host);
    assertThat(Planner.obstacle(host, need(1, "0.7"), RULES)).isEqualTo(Obstacle.GPU);
    assertThat(Planner.obstacle(host, need(1, "1"), RULES)).isEqualTo(Obstacle.GPU);
    assertThat(host.lacks(need(1, "0.1", "c", "b"))).containsExactly("ordinal.gpu-model=b|c");
  }

  @Test
  void aVacancyChangesAsItsInstanceDoes() {
    Instance host = instance("a", 99, 1_000, 600, 1_000, 200, 1_000, 1_000);
    for (String amount : List.of("0.2", "0.7", "2", "0.25", "0.6", "1")) {
      Need need = need(1, amount);
      Vacancy expected = Vacancy.of(host).after(Dimensions.of(need));
      host = host.with(need, "");
      assertThat(Vacancy.of(host)).isEqualTo(expected);
    }
  }

  @Test
  void firstAndBestFitBreakTiesByTheId() {
    Fleet fleet =
        Fleet.of(
            List.of(
                instance("a", 9, 100),
                instance("b", 9, 900),
                instance("c", 9, 500),
                instance("d", 9, 500)));
    Strategy.Scale scale = new Strategy.Scale(9, 100, 1_000);
    assertThat(chosen(fleet, need(1, "0.2"), new Strategy.FirstFit())).isEqualTo("b");
    assertThat(chosen(fleet, need(1, "0.2"), new Strategy.BestFit(scale))).isEqualTo("c");
    assertThat(chosen(fleet, need(1, "0.2"), new Strategy.FullestOf(8, scale))).isEqualTo("c");
  }

  @Test
  void leastFragmentedLeavesGapsThatRunningOrWaitingSizesFill() {
    Fleet fleet = Fleet.of(List.of(instance("a", 99, 500), instance("b", 99, 700)));
    Need half = need(1, "0.5");
    Need small = need(1, "0.2");
    assertThat(chosen(fleet, small, LEAST)).as("the fullest, if it knows no size").isEqualTo("a");
    assertThat(chosen(fleet.expecting(Map.of(half, 5)), small, LEAST)).isEqualTo("b");
    assertThat(chosen(fleet.with(instance("c", 1, 500).with(half, "")), small, LEAST))
        .isEqualTo("b");
  }

  @Test
  void leastFragmentedLeavesCpuForFreeGpus() {
    Fleet fleet = Fleet.of(List.of(instance("a", 10, 1_000), instance("b", 30, 1_000)));
    Need plain = new Need(8, 0, List.of(), List.of());
    assertThat(chosen(fleet.expecting(Map.of(need(8, "1"), 1)), plain, LEAST)).isEqualTo("b");
  }

  @Test
  void leastFragmentedSparesAModelThatTasksDependOn() {
    Fleet fleet = Fleet.of(List.of(instance("a", 10, 1_000), instance("b", 30, 1_000)));
    Need any = need(1, "1");
    assertThat(chosen(fleet.expecting(Map.of(any, 5, need(1, "1", "a"), 5)), any, LEAST))
        .isEqualTo("b");
  }
}
