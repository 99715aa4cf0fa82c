package dev.ordinal.cli.print;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.ordinal.client.Row;
import dev.ordinal.client.internal.wire.RowCodec;
import org.junit.jupiter.api.Test;

class ShownTest {
  @Test
  void aRowShowsItsDeadlineIfItHasOne() {
    var message =
        dev.ordinal.proto.store.v1.Row.newBuilder()
            .setKey(ByteString.copyFromUtf8("job"))
            .setValue(ByteString.copyFromUtf8("done"));
    Row permanent = RowCodec.row(message.build());
    Row timed = RowCodec.row(message.setLease(-1).setDeadlineMillis(86_400_250).build());

    assertThat(Shown.text(permanent)).isEqualTo("done");
    assertThat(Shown.Entry.of(permanent).deadline()).isNull();
    assertThat(Shown.text(timed)).isEqualTo("done  (until 1970-01-02T00:00:00.250Z)");
    assertThat(Shown.Entry.of(timed).deadline()).isEqualTo("1970-01-02T00:00:00.250Z");
  }
}
