package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.journal.Commands;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.codec.CommandEncoder;
import dev.ordinal.journal.read.MomentReader;
import dev.ordinal.journal.record.Digest;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.retention.RetentionChange;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.settings.SettingsChange;
import dev.ordinal.journal.store.RowStateStore;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Stamp;
import dev.ordinal.journal.validation.Horizon;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The wall-clock times and callers of records, and the search by time. */
final class WallTimesTest {
  private static final Command PUT = Commands.put("a", "1");
  private static final long HOUR = 3_600_000;

  private final RowStateStore store = RowStateStore.inMemory(Head.initial(1, Horizon.Limits.SMALL));
  private final StateMachine machine = StateMachine.open(store);

  @Test
  void aStampAppliesToItsProposalAloneAndOnlyFromItsLevelOn() {
    apply(stamped(5, "early", 0));
    raiseLevel();
    apply(stamped(10, "ann", 1), PUT, PUT, stamped(20, "bob", 3));
    apply(PUT);

    assertThat(stamps())
        .containsExactly(
            Stamp.NONE,
            new Stamp(10, "ann"),
            new Stamp(10, "ann"),
            new Stamp(10, ""),
            new Stamp(20, "bob"),
            new Stamp(20, ""));
  }

  @Test
  void aSlowClockRepeatsTheLastTimeAndACorrectedOneIsBelieved() {
    raiseLevel();
    LongStream.of(HOUR, HOUR - 60_000, 9 * HOUR, HOUR + 5)
        .forEach(time -> apply(stamped(time, "", 0)));

    assertThat(stamps()).map(Stamp::timeMillis).containsExactly(HOUR, HOUR, 9 * HOUR, HOUR + 5);
    assertThat(new MomentReader(store).orderAt(HOUR + 4)).hasValue(2);
  }

  @Test
  void aSearchFindsTheLastRetainedRecordAtOrBeforeATime() {
    long seed = Long.getLong("ordinal.seed", 1);
    Random random = new Random(seed);
    raiseLevel();
    List<Long> times = new ArrayList<>(List.of(0L));
    for (long now = 1000 * HOUR; times.size() < 400; now += random.nextInt(9_000) - 1_000) {
      now += random.nextInt(20) == 0 ? random.nextInt(400_000) - 250_000 : 0;
      long floor = random.nextInt(15) == 0 ? Math.max(0, times.size() - random.nextInt(3) * 30) : 0;
      apply(stamped(now, "", 0), new Command.Retain(new RetentionChange.MoveFloor(floor)));
      times.add(store.head().times().lastMillis());

      MomentReader moments = new MomentReader(store);
      long asked = now - random.nextInt(300_000);
      OptionalLong expected =
          LongStream.range(moments.floor(), times.size())
              .filter(order -> times.get((int) order) <= asked)
              .max();
      assertThat(moments.orderAt(asked)).as("-Dordinal.seed=%d", seed).isEqualTo(expected);
      assertThat(moments.timeOf(moments.floor())).isEqualTo(times.get((int) moments.floor()));
    }
    assertThatThrownBy(() -> new MomentReader(store).timeOf(1)).isInstanceOf(NotRetained.class);
  }

  @Test
  void theSetbacksAreBounded() {
    WallTimes times = WallTimes.NONE;
    for (int order = 1; order <= 100; order++) {
      times = times.committed(order, (200 - order) * HOUR);
    }
    assertThat(times.setbacks()).hasSize(WallTimes.SETBACKS_MAX).endsWith(100L);
  }

  private static Command stamped(long millis, String caller, int following) {
    return new Command.Stamped(PUT, new Stamp(millis, caller), following);
  }

  private void raiseLevel() {
    apply(new Command.Configure(new SettingsChange.RaiseLevel(FeatureLevel.V0_3)));
  }

  /** As a follower does, from the encoded commands. */
  private void apply(Command... commands) {
    List<Command> decoded =
        Stream.of(commands).map(CommandEncoder::encode).map(CommandCodec::decode).toList();
    store.write(machine.apply(store.head().slot().slot() + 1, Digest.START, decoded).changes());
  }

  private List<Stamp> stamps() {
    return store.recordsAfter(0, 100).stream().map(record -> record.origin().stamp()).toList();
  }
}
