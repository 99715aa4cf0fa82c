package dev.ordinal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import dev.ordinal.client.internal.wire.RowCodec;
import org.junit.jupiter.api.Test;

/** The limit of a value holds for what a program writes, and not for what a store answers. */
class ValueTest {
  private final byte[] tooLarge = new byte[Value.BYTES_MAX + 1];

  @Test
  void aProgramCannotMakeAValueOverTheLimit() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Value.of(tooLarge))
        .withMessage("a value has at most 1572864 bytes, this one 1572865");
    assertThatIllegalArgumentException().isThrownBy(() -> Value.of("v".repeat(tooLarge.length)));
  }

  @Test
  void aLargerValueInAReplyIsRead() {
    dev.ordinal.proto.store.v1.Row reply =
        dev.ordinal.proto.store.v1.Row.newBuilder()
            .setKey(ByteString.copyFromUtf8("k"))
            .setValue(ByteString.copyFrom(tooLarge))
            .setModifiedAt(1)
            .build();

    assertThat(RowCodec.row(reply).content())
        .isInstanceOfSatisfying(
            Value.class, value -> assertThat(value.size()).isEqualTo(tooLarge.length));
  }
}
