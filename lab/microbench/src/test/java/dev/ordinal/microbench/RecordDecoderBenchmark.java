package dev.ordinal.microbench;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.ordinal.client.Change;
import dev.ordinal.client.Internals;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.internal.wire.RecordDecoder;
import dev.ordinal.client.internal.wire.RowDetails;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.Record;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;

/** Decodes the record of a batch of placements, as a mirror of the pools gets it. */
public class RecordDecoderBenchmark extends Microbenchmark {
  private static final int POOLS = 200;
  private static final String TEXT = "cpu=4000/96000 gpu=500/8000 memory=8192/393216 allocations=5";

  private final byte[] encoded = encode();

  private static byte[] encode() {
    Record.Builder record = Record.newBuilder().setOrder(1_000_000);
    for (int i = 0; i < POOLS; i++) {
      record
          .addEffectsBuilder()
          .setKey(ByteString.copyFromUtf8("pool/" + (1_000 + i)))
          .setValue(ByteString.copyFromUtf8(TEXT))
          .setIsPool(true)
          .setPriorOrder(999_990)
          .setCreatedAt(1)
          .setWrites(100_000);
    }
    return record.build().toByteArray();
  }

  @Benchmark
  public List<Change> handWritten() throws IOException {
    return RecordDecoder.decode(CodedInputStream.newInstance(encoded)).changes();
  }

  @Benchmark
  public List<Change> protobuf() throws IOException {
    List<Change> changes = new ArrayList<>(POOLS);
    Record record = Record.parseFrom(encoded);
    OrderId order = OrderId.of(record.getOrder());
    for (Effect effect : record.getEffectsList()) {
      Key key = Internals.key(effect.getKey());
      RowDetails details =
          RowDetails.of(
              effect.getCreatedAt(),
              effect.getWrites(),
              effect.getLease(),
              effect.getIsPool(),
              effect.getAllocationsList());
      Row row = Internals.row(key, Internals.value(effect.getValue()), order, details);
      changes.add(new Change(key, row, OrderId.of(effect.getPriorOrder())));
    }
    return changes;
  }
}
