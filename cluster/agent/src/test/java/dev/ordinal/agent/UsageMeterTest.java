package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class UsageMeterTest {
  private static UsageMeter.Sample sample(long time, long cpu, String cache) {
    String stats =
        "{'cpu_stats': {'cpu_usage': {'total_usage': %s}}, 'memory_stats': {'usage': 100,"
                .formatted(cpu)
            + " 'stats': {%s}}}".formatted(cache);
    return UsageMeter.Sample.of(
        time, Map.of("app", JsonMapper.shared().readTree(stats.replace('\'', '"'))));
  }

  @Test
  void memoryLeavesOutTheInactiveCacheOfEitherCgroupVersion() {
    assertThat(sample(0, 0, "").memoryBytes()).isEqualTo(100);
    assertThat(sample(0, 0, "'inactive_file': 30").memoryBytes()).isEqualTo(70);
    assertThat(sample(0, 0, "'inactive_file': 1, 'total_inactive_file': 40").memoryBytes())
        .isEqualTo(60);
  }

  @Test
  void cpuIsTheMeanBetweenTwoSamplesAndNeverNegative() {
    assertThat(sample(3_000, 1_500, "").cpuSince(sample(1_000, 500, ""))).isEqualTo(512);
    assertThat(sample(3_000, 10, "").cpuSince(sample(1_000, 500, ""))).isZero();
  }
}
