package dev.ordinal.client.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.PoolRefusal;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.proto.store.v1.PoolProblem;
import dev.ordinal.proto.store.v1.Refusal.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RefusalCodecTest {
  private static final Key KEY = Key.of("k");

  private static dev.ordinal.proto.store.v1.Refusal.Builder message(Kind kind) {
    return dev.ordinal.proto.store.v1.Refusal.newBuilder()
        .setKind(kind)
        .setKey(ByteString.copyFromUtf8("k"))
        .setOrder(9)
        .setSession(4)
        .setPresent(-2);
  }

  private static RefusalReason reason(dev.ordinal.proto.store.v1.Refusal.Builder message) {
    return RefusalCodec.refusal(message.build()).reason();
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"KIND_UNSPECIFIED", "UNRECOGNIZED"})
  void everyKindHasAReasonAndOnlyStaleReadsAreConflicts(Kind kind) {
    Refusal refusal = RefusalCodec.refusal(message(kind).build());

    assertThat(refusal.reason()).isNotInstanceOf(RefusalReason.Unrecognized.class);
    assertThat(refusal.isConflict())
        .isEqualTo(
            List.of(Kind.WRITE, Kind.DELETE, Kind.PHANTOM, Kind.JOURNAL_MOVED).contains(kind));
  }

  @ParameterizedTest
  @EnumSource(
      mode = EnumSource.Mode.EXCLUDE,
      names = {"POOL_PROBLEM_UNSPECIFIED", "UNRECOGNIZED"})
  void everyProblemOfAPoolKeepsItsName(PoolProblem problem) {
    assertThat(reason(message(Kind.POOL).setPoolProblem(problem)))
        .isInstanceOfSatisfying(
            PoolRefusal.class,
            pool -> assertThat("POOL_" + pool.problem()).isEqualTo(problem.name()));
  }

  @Test
  void aReasonHasTheFieldsOfItsKind() {
    assertThat(reason(message(Kind.WRITE)))
        .isEqualTo(new RefusalReason.Written(KEY, OrderId.of(9), 4));
    assertThat(reason(message(Kind.BOUND).setShortfall(3)))
        .isEqualTo(new RefusalReason.OutOfBounds(KEY, 3, -2));
    assertThat(reason(message(Kind.GUARD))).isEqualTo(new RefusalReason.GuardFailed(KEY));
    assertThat(reason(message(Kind.GUARD).setShortfall(3)))
        .isEqualTo(new RefusalReason.CounterGuardFailed(KEY, 3, -2));
    assertThat(reason(message(Kind.PHANTOM)))
        .isEqualTo(new RefusalReason.RangeChanged(KeyRange.all(), OrderId.of(9), 4));
  }

  @Test
  void aReasonOfANewerStoreKeepsItsExplanation() {
    Refusal refusal =
        RefusalCodec.refusal(message(Kind.KIND_UNSPECIFIED).setText("k is frozen").build());

    assertThat(refusal).isEqualTo(new Refusal(new RefusalReason.Unrecognized(), "k is frozen"));
  }
}
