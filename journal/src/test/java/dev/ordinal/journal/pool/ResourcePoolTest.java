package dev.ordinal.journal.pool;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.model.ModelPool;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The numbers and the text of a pool equal those of a plain model. */
final class ResourcePoolTest {
  private static final long SEED = Long.getLong("ordinal.seed", 1);
  private static final Amounts NOTHING = Amounts.of("");
  private static final List<String> NAMES =
      List.of("1/2", "a", "a-", "a0", "allocations", "closed");

  private final Random random = new Random(SEED);

  @Test
  void theUseIsTheSumOfTheAllocations() {
    int granted = 0;
    for (int round = 0; round < 60; round++) {
      granted += allocateAndFree(amounts(0.9), random.nextBoolean());
    }
    assertThat(granted).isBetween(400, 2_000);
  }

  /** Returns how many allocations were made. */
  private int allocateAndFree(Amounts capacity, boolean closed) {
    ModelPool model = new ModelPool(ModelPool.numbers(capacity), new TreeMap<>(), closed);
    ResourcePool pool = ResourcePool.of(capacity, NOTHING, 0, PoolStatus.OPEN.withClosed(closed));
    List<Amounts> held = new ArrayList<>();
    int granted = 0;
    for (int step = 0; step < 40; step++) {
      Amounts wanted = amounts(0.25);
      Shortage shortage = model.shortage(ModelPool.numbers(wanted), held);
      ResourcePool next = pool.allocate(wanted);
      String what = "'" + wanted + "' of '" + pool + "', with -Dordinal.seed=" + SEED;
      assertThat(pool.shortageOf(wanted)).as(what).isEqualTo(shortage);
      assertThat(next == null).as(what).isEqualTo(shortage != null);
      if (next != null) {
        pool = next;
        held.add(wanted);
        granted++;
      } else if (!held.isEmpty() && random.nextBoolean()) {
        pool = pool.free(held.remove(random.nextInt(held.size())));
      }
      assertThat(pool)
          .as(what)
          .isEqualTo(model.holding(held))
          .hasToString(model.holding(held).toString())
          .isEqualTo(
              ResourcePool.of(pool.capacity(), pool.used(), pool.allocations(), pool.status()));
    }
    return granted;
  }

  @Test
  void numbersGainAndLoseADigitAtEveryPowerOfTen() {
    Amounts one = both(1);
    for (int digits = 1; digits <= 18; digits++) {
      long power = Math.powExact(10L, digits);
      ResourcePool below =
          ResourcePool.of(
              both(power), both(power - 1), power - 1, new PoolStatus(true, false, Amounts.NONE));
      ResourcePool full =
          ResourcePool.of(
              both(power), both(power), power, new PoolStatus(true, false, Amounts.NONE));

      assertThat(below.allocate(one)).isEqualTo(full);
      assertThat(full.free(one)).isEqualTo(below);
      assertThat(full.allocate(one)).isNull();
      assertThat(below).hasToString(textOfBoth(power - 1, power));
      assertThat(full).hasToString(textOfBoth(power, power));
    }
  }

  private static String textOfBoth(long used, long capacity) {
    String level = used + "/" + capacity;
    return "a=" + level + " b=" + level + " allocations=" + used + " closed";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "allocations=0",
        "allocations=3 closed",
        "cpu=1/8 gpu=10/10 allocations=4 capacity:gpu:2",
        "a/b=4/4 c=1/1 allocations=1 capacity:a/b:0 capacity:c:0 closed",
        "a/b=0/1 allocations=7/9 allocations=2",
        "allocations=0 label:closed:closed label:exclusive:exclusive",
        "cpu=9/9 allocations=2 capacity:cpu:8 reserved:cpu:8 label:a:1/2 label:a-:b closed",
        "closed=9223372036854775807/9223372036854775807 allocations=9223372036854775807 closed"
      })
  void aPoolWritesTheTextThatItWasReadFrom(String text) {
    ResourcePool read = ResourcePool.parse(text.getBytes(US_ASCII));

    assertThat(ResourcePool.of(read.capacity(), read.used(), read.allocations(), read.status()))
        .hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "cpu=1/2",
        "cpu=2/2 allocations=1 capacity:cpu:2",
        "cpu=2/3 allocations=1 capacity:cpu:1",
        "cpu=2/2 allocations=1 capacity:gpu:1",
        "cpu=3/2 allocations=1",
        "cpu=0/0 allocations=0",
        "cpu=1/2 tasks=1",
        "allocations=0 label:b:1 label:a:1",
        "allocations=0 label:a:1 label:a:1",
        "allocations=0 label:a",
        "allocations=0 label:a:",
        "allocations=0 label:a:b:c",
        "allocations=0 closed label:a:1",
        "cpu=1/2 allocations=1 open",
        "memory=1/2 cpu=1/2 allocations=1",
        "cpu=01/2 allocations=1"
      })
  void anotherTextIsRefused(String text) {
    assertThatThrownBy(() -> ResourcePool.parse(text.getBytes(US_ASCII)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void theVersionsOfAPoolShareItsLabels() {
    PoolLabels labels = PoolLabels.of(Map.of("zone", "a"));
    ResourcePool pool = ResourcePool.empty(both(2)).withLabels(labels);

    ResourcePool later = Objects.requireNonNull(pool.allocate(both(1))).free(both(1));

    assertThat(later.withClosed(true).labels()).isSameAs(labels);
  }

  @Test
  void aSumThatOverflowsIsRefused() {
    Amounts most = both(Long.MAX_VALUE);
    ResourcePool full = ResourcePool.of(most, most, 1, PoolStatus.OPEN);

    assertThat(ResourcePool.of(most, NOTHING, 0, PoolStatus.OPEN).allocate(most)).isEqualTo(full);
    assertThat(full.allocate(both(1))).isNull();
    assertThat(full.allocate(most)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"1, a=2", "1, aa=1", "1, c=1", "0, ''"})
  void freeingWhatWasNotAllocatedFails(long allocations, String freed) {
    ResourcePool pool = ResourcePool.of(both(5), both(allocations), allocations, PoolStatus.OPEN);

    assertThatThrownBy(() -> pool.free(Amounts.of(freed)))
        .isInstanceOf(IllegalStateException.class);
  }

  private static Amounts both(long amount) {
    return Amounts.of("a=" + amount + " b=" + amount);
  }

  private Amounts amounts(double namedRate) {
    StringJoiner text = new StringJoiner(" ");
    for (String name : NAMES) {
      long near = random.nextInt(4) == 0 ? Long.MAX_VALUE : Math.powExact(10L, random.nextInt(19));
      if (random.nextDouble() < namedRate) {
        text.add(name + "=" + (near - random.nextInt(2)));
      }
    }
    return Amounts.of(text.toString());
  }
}
