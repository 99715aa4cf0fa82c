package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.system.Setting;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Test;

class TrialsTest {
  private static final List<Integer> BATCHES = List.of(128, 32, 8, 2);

  private static Trials of(ToDoubleFunction<Tuning> rate) {
    return new Trials(each -> RowResult.Trial.of(each, rate.applyAsDouble(each)));
  }

  @Test
  void theFastestTrialChoosesTheConnections() throws InterruptedException {
    Trials trials = of(each -> 100 - Math.abs(each.connections() - 6));

    assertThat(trials.tryAll(List.of(new Tuning(1, 1), new Tuning(6, 1), new Tuning(16, 1))))
        .isEqualTo(new Tuning(6, 1));
  }

  @Test
  void theSearchFollowsTheBatchAsLongAsItHelpsAndTriesEachValueOfASetting()
      throws InterruptedException {
    Trials trials =
        of(each ->
            200
                - Math.abs(each.batch() - 32)
                + (each.variant().containsValue("3") ? 10 : 0)
                - (each.variant().containsValue("small") ? 10 : 0));

    Tuning best =
        trials.search(
            new Tuning(16, 128, Map.of("nodes", "1", "keys", "large")),
            BATCHES,
            List.of(
                new Setting("nodes", List.of("1", "8", "3"), false),
                new Setting("keys", List.of("large", "small"), false)));

    assertThat(best).isEqualTo(new Tuning(16, 32, Map.of("nodes", "3", "keys", "large")));
    assertThat(trials.done()).extracting(RowResult.Trial::batch).doesNotContain(2).hasSize(6);
  }
}
