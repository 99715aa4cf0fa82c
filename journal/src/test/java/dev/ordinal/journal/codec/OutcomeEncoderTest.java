package dev.ordinal.journal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.outcome.GroupOutcome;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.transaction.Key;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OutcomeEncoderTest {
  private final Random random = new Random(1);

  @Test
  void protobufReadsTheSameOutcomeAndWritesTheSameBytes() throws Exception {
    for (int round = 0; round < 300; round++) {
      List<GroupOutcome> groups = some(6, this::group);
      long order = random.nextLong() >>> random.nextInt(1, 64) >>> 1;
      Outcome outcome =
          random.nextBoolean()
              ? new Outcome.Committed(order, groups)
              : new Outcome.Refused(groups, order);

      byte[] bytes = OutcomeCodec.encode(outcome);

      assertThat(OutcomeCodec.decode(bytes)).isEqualTo(outcome);
      assertThat(dev.ordinal.proto.store.v1.Outcome.parseFrom(bytes).toByteArray())
          .isEqualTo(bytes);
    }
  }

  private GroupOutcome group() {
    return switch (random.nextInt(4)) {
      case 0 -> new GroupOutcome.NotJudged();
      case 1 -> new GroupOutcome.Rejected(new Refusal.OnPool(key(), PoolProblem.CLOSED));
      default ->
          new GroupOutcome.Accepted(
              random.nextInt(3) * 100, some(3, () -> new Placement(key(), some(4, this::key))));
    };
  }

  private Key key() {
    return Key.of("k".repeat(1 + random.nextInt(200)));
  }

  private <T> List<T> some(int bound, Supplier<T> next) {
    return Stream.generate(next).limit(random.nextInt(bound)).toList();
  }
}
