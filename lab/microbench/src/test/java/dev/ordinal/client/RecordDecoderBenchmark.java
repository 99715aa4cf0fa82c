package dev.ordinal.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.ordinal.microbench.Microbenchmark;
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
    return RecordDecoder.decode(CodedInputStream.newInstance(encoded)).record().changes();
  }

  @Benchmark
  public List<Change> protobuf() throws IOException {
    List<Change> changes = new ArrayList<>(POOLS);
    for (Effect effect : Record.parseFrom(encoded).getEffectsList()) {
      Value value = Value.of(effect.getValue(), effect.getIsPool(), effect.getAllocationsList());
      changes.add(new Change(Key.of(effect.getKey()), value, OrderId.of(effect.getPriorOrder())));
    }
    return changes;
  }
}
