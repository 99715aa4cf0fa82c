package dev.ordinal.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.ResourcePool;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class PoolSumsTest {
  @Test
  void devicesWithTheirOwnNamesDoNotDisplaceTheCommonDimensions() {
    PoolSums sums = new PoolSums();
    for (int i = 0; i < 100; i++) {
      String text = "gpu-0000" + i + "=0/1 memory=2/" + Long.MAX_VALUE + " allocations=1";
      sums.add(ResourcePool.parse(text.getBytes(StandardCharsets.US_ASCII)));
    }

    assertThat(sums.hasAllDimensions()).isFalse();
    assertThat(sums.byDimension())
        .hasSize(PoolSums.DIMENSIONS_MAX)
        .containsEntry("memory", new PoolSums.Sum(200, 0, 100 * 0x1p63));
  }
}
