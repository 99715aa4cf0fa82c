package dev.ordinal.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Value;
import dev.ordinal.client.internal.wire.PoolText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PoolMapTest {
  private static Map.Entry<Key, Pool> pool(String key, String text) {
    return Map.entry(Key.of(key), PoolText.parse(Value.of(text)));
  }

  @Test
  void aCellShowsTheFullestResourceUnlessOneIsChosen() {
    List<Map.Entry<Key, Pool>> pools =
        List.of(
            pool("a", "cpu=1/4 memory=3/4 allocations=2"),
            pool("b", "cpu=1/1000 allocations=1"),
            pool("c", "cpu=999/1000 allocations=1"));

    assertThat(PoolMap.of(pools, "").cells())
        .isEqualTo(new Cells(List.of("a", "b", "c"), List.of(75, 1, 99), "AAA"));
    assertThat(PoolMap.of(pools, "memory").cells().percents()).containsExactly(75, 0, 0);
    assertThat(PoolMap.of(pools, "").allocations()).isEqualTo(4);
  }

  @Test
  void numberedDevicesCountTogether() {
    PoolMap map =
        PoolMap.of(
            List.of(
                pool("a", "a100=0/2 gpu0=10/10 gpu1=0/10 allocations=1"),
                pool("b", "gpu0=5/10 allocations=1")),
            "");

    assertThat(map.resources())
        .containsExactly(
            new PoolMap.Resource("a100", 0, 0, 2, 2, 0, 0),
            new PoolMap.Resource("gpu", 15, 0, 15, 30, 0, 0));
    assertThat(map.cells().percents()).containsExactly(50, 50);
  }

  @Test
  void closedAndOvercommittedPoolsAreMarked() {
    List<Map.Entry<Key, Pool>> pools =
        List.of(pool("a", "cpu=1/4 allocations=1 closed"), pool("b", "cpu=5/0 allocations=1"));

    assertThat(PoolMap.of(pools, "").cells())
        .isEqualTo(new Cells(List.of("a", "b"), List.of(25, 100), "DX"));
  }

  @Test
  void aReservationIsMarkedAndCountedApart() {
    PoolMap map = PoolMap.of(List.of(pool("a", "cpu=14/8 allocations=2 reserved:cpu:8")), "");

    assertThat(map.cells()).isEqualTo(new Cells(List.of("a"), List.of(75), "R"));
    assertThat(map.resources()).containsExactly(new PoolMap.Resource("cpu", 6, 8, 0, 8, 0, 0));
  }

  @Test
  void aCapacityWithoutALimitDilutesNoSum() {
    PoolMap map =
        PoolMap.of(
            List.of(
                pool("node", "memory=3/4 allocations=1"),
                pool("quota", "memory=3/%d allocations=1".formatted(Long.MAX_VALUE))),
            "");

    assertThat(map.resources()).containsExactly(new PoolMap.Resource("memory", 3, 0, 1, 4, 1, 3));
    assertThat(map.frees()).containsExactly(1.0, -1.0);
  }

  @Test
  void aPoolWithoutTheChosenResourceIsNotEmpty() {
    Map.Entry<Key, Pool> full = pool("a", "cpu=4/4 allocations=1");
    PoolMap mixed = PoolMap.of(List.of(full, pool("b", "gpu=1/2 allocations=1")), "gpu");
    PoolMap without = PoolMap.of(List.of(full), "gpu");

    assertThat(mixed.cells().marks()).isEqualTo("OA");
    assertThat(mixed.measures()).containsExactly("", "gpu");
    assertThat(without.filling()).isEmpty();
    assertThat(without.cells().percents()).containsExactly(100);
    assertThat(without.measures()).containsExactly("cpu");
  }

  @Test
  void noResourceVanishesUnsaid() {
    PoolMap map =
        PoolMap.of(
            IntStream.rangeClosed(0, PoolMap.RESOURCES_MAX)
                .mapToObj(i -> pool("p" + i, "r%dx=1/2 allocations=1".formatted(i)))
                .toList(),
            "");

    assertThat(map.resources()).hasSize(PoolMap.RESOURCES_MAX);
    assertThat(map.otherResources()).isOne();
  }

  @Test
  void aMapThatLeavesPoolsOutSaysSo() {
    Map.Entry<Key, Pool> one = pool("a", "cpu=1/4 allocations=1");

    PoolMap cut = PoolMap.of(Collections.nCopies(PoolMap.POOLS_MAX + 1, one), "");

    assertThat(cut.more()).isTrue();
    assertThat(cut.cells().ids()).hasSize(PoolMap.POOLS_MAX);
    assertThat(PoolMap.of(Collections.nCopies(PoolMap.POOLS_MAX, one), "").more()).isFalse();
  }
}
