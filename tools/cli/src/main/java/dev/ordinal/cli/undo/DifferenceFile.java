package dev.ordinal.cli.undo;

import dev.ordinal.cli.print.Stored;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the last difference of each key in a temporary file. Only the keys stay in memory. */
final class DifferenceFile implements AutoCloseable {
  /** The heap that an entry of {@link #positions} needs beside the bytes of its key. */
  private static final int ENTRY_BYTES = 128;

  private static final int ABSENT = 0;
  private static final int VALUE = 1;
  private static final int COUNTER = 2;
  private static final int POOL = 3;

  private final FileChannel file;
  private final DataOutputStream out;
  private final Map<Key, Integer> positions = new HashMap<>();
  private long heapLeft = Runtime.getRuntime().maxMemory() / 2;
  private int count;

  DifferenceFile() throws IOException {
    file =
        FileChannel.open(
            Files.createTempFile("ordinal-differences", null),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    out = new DataOutputStream(new BufferedOutputStream(Channels.newOutputStream(file)));
  }

  void add(KeyDifference difference) throws IOException {
    byte[] key = difference.key().toBytes();
    heapLeft -= ENTRY_BYTES + key.length;
    if (heapLeft < 0) {
      throw new GuardedWriter.Stopped(
          ("over %,d pools and allocated rows differ, which is too many for the memory;"
                  + " ORDINAL_JAVA_OPTS=-Xmx4g gives it 4 GiB")
              .formatted(count));
    }
    positions.put(difference.key(), count++);
    writeBytes(key);
    writeSide(difference.before());
    writeSide(difference.after());
  }

  void remove(Key key) {
    positions.remove(key);
  }

  /** Reads the differences in the order of their addition. Nothing may be added afterwards. */
  void forEach(Consumer<KeyDifference> each) throws IOException {
    out.flush();
    var in =
        new DataInputStream(new BufferedInputStream(Channels.newInputStream(file.position(0))));
    for (int position = 0; position < count; position++) {
      var difference = new KeyDifference(Key.of(readBytes(in)), readSide(in), readSide(in));
      if (positions.getOrDefault(difference.key(), -1) == position) {
        each.accept(difference);
      }
    }
  }

  private void writeSide(@Nullable KeyContent side) throws IOException {
    if (side == null) {
      out.write(ABSENT);
      return;
    }
    switch (side.content()) {
      case Counter(long value, long low, long high) -> {
        out.write(COUNTER);
        out.writeLong(value);
        out.writeLong(low);
        out.writeLong(high);
      }
      case Value value when side.stored().pool() != null -> {
        out.write(POOL);
        out.writeUTF(value.text());
      }
      case Value value -> {
        out.write(VALUE);
        writeValue(value, side.stored().allocations());
      }
    }
    out.writeLong(side.lease());
    out.writeLong(side.ttlMillis());
  }

  private static @Nullable KeyContent readSide(DataInputStream in) throws IOException {
    Stored stored =
        switch (in.readByte()) {
          case ABSENT -> null;
          case COUNTER -> Stored.of(new Counter(in.readLong(), in.readLong(), in.readLong()));
          case POOL -> Stored.ofPool(in.readUTF());
          case VALUE -> readValue(in);
          default -> throw new IOException("the temporary file of differences is damaged");
        };
    return stored == null ? null : new KeyContent(stored, in.readLong(), in.readLong());
  }

  private void writeValue(Value value, List<Allocation> allocations) throws IOException {
    writeBytes(value.toBytes());
    out.write(allocations.size());
    for (Allocation each : allocations) {
      out.writeUTF(each.kind().name());
      out.writeUTF(each.amounts().toString());
      writeBytes(each.pool().toBytes());
    }
  }

  private static Stored readValue(DataInputStream in) throws IOException {
    Value value = Value.of(readBytes(in));
    List<Allocation> allocations = new ArrayList<>();
    for (int left = in.readByte(); left > 0; left--) {
      Allocation.Kind kind = Allocation.Kind.valueOf(in.readUTF());
      Amounts amounts = Amounts.parse(in.readUTF());
      allocations.add(new Allocation(Key.of(readBytes(in)), amounts, kind));
    }
    return Stored.of(value).holding(allocations);
  }

  private void writeBytes(byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static byte[] readBytes(DataInputStream in) throws IOException {
    return in.readNBytes(in.readInt());
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
