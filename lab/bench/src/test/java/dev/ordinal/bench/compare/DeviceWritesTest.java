package dev.ordinal.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceWritesTest {
  @Test
  void onlyTheDeviceOfTheFolderCounts() {
    List<String> lines =
        List.of(
            " 259       0 nvme0n1 1 2 3 4 5 6 70 8 0 9 9",
            " 259     257 nvme0n1p1 1 2 3 4 5 6 7 8 0 9 9");

    assertThat(DeviceWrites.parse(lines, 0x110301)).isEqualTo(7 * 512);
    assertThat(DeviceWrites.parse(lines, 42)).isZero();
  }
}
