package dev.ordinal.agent.output;

import com.google.common.base.Strings;
import dev.ordinal.manager.logs.LogSource;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a container's output, as far as it was written at one moment. {@code START.log} has the
 * bytes as the container wrote them. {@code START.idx} has a record for each chunk of them: its
 * time in nanoseconds, the offset of its end, and its source.
 *
 * @param start the position of its first byte
 * @param length of the bytes that the records cover
 * @param lastNanos the time of the last record; 0: there is none
 */
record Segment(Path folder, long start, int length, int records, long lastNanos) {
  static final int RECORD_BYTES = Long.BYTES + Integer.BYTES + 1;

  /** Counted for the blocks of the files and folders, so that their number is bounded too. */
  static final int OVERHEAD_BYTES = 16 << 10;

  /** The longest chunk. */
  static final int CHUNK_BYTES_MAX = 64 << 10;

  private static final Pattern NAME = Pattern.compile("(\\d{18})\\.log");
  private static final int RECORDS_A_READ = 1_024;

  /** A record of the index. */
  record Chunk(long nanos, int end, LogSource source) {
    static Chunk from(ByteBuffer index) {
      return new Chunk(index.getLong(), index.getInt(), LogSource.of(index.get()));
    }

    void writeTo(ByteBuffer index) {
      index.putLong(nanos).putInt(end).put((byte) source.code());
    }
  }

  /** Reads what an earlier agent wrote, without the records that a crash has left incomplete. */
  static Optional<Segment> load(Path file) throws IOException {
    Matcher name = NAME.matcher(file.getFileName().toString());
    if (!name.matches()) {
      return Optional.empty();
    }
    Path folder = Objects.requireNonNull(file.getParent());
    Segment empty = new Segment(folder, Long.parseLong(name.group(1)), 0, 0, 0);
    int records = (int) (empty.index().toFile().length() / RECORD_BYTES);
    if (records > 0) {
      long bytes = Files.size(file);
      try (RandomAccessFile index = empty.openIndex()) {
        int valid = search(index, records, chunk -> chunk.end() <= 0 || chunk.end() > bytes);
        if (valid > 0) {
          Chunk last = chunk(index, valid - 1);
          return Optional.of(new Segment(folder, empty.start, last.end(), valid, last.nanos()));
        }
      }
    }
    return Optional.of(empty);
  }

  Path data() {
    return folder.resolve(Strings.padStart(Long.toString(start), 18, '0') + ".log");
  }

  Path index() {
    return folder.resolve(Strings.padStart(Long.toString(start), 18, '0') + ".idx");
  }

  long end() {
    return start + length;
  }

  long diskBytes() {
    return OVERHEAD_BYTES + length + (long) records * RECORD_BYTES;
  }

  void delete() throws IOException {
    Files.deleteIfExists(index());
    Files.deleteIfExists(data());
  }

  /** Unlike a file channel, this is not closed by an interrupt. */
  private RandomAccessFile openIndex() throws FileNotFoundException {
    return new RandomAccessFile(index().toFile(), "r");
  }

  /** The position of the first chunk at or after a time. */
  long positionAt(long nanos) throws IOException {
    try (RandomAccessFile index = openIndex()) {
      int first = search(index, records, chunk -> chunk.nanos() >= nanos);
      return start + (first == 0 ? 0 : chunk(index, first - 1).end());
    }
  }

  /** Some chunks, beginning with the one that holds the byte at {@code offset}. */
  List<Chunk> chunksFrom(int offset) throws IOException {
    try (RandomAccessFile index = openIndex()) {
      int first = search(index, records, chunk -> chunk.end() > offset);
      ByteBuffer block = read(index, first, Math.min(RECORDS_A_READ, records - first));
      List<Chunk> chunks = new ArrayList<>();
      int reached = offset;
      while (block.hasRemaining() && reached - offset < CHUNK_BYTES_MAX) {
        Chunk chunk = Chunk.from(block);
        if (chunk.end() <= reached || chunk.end() > length) {
          throw new IOException(index() + " is damaged; delete it and restart the agent");
        }
        chunks.add(chunk);
        reached = chunk.end();
      }
      return chunks;
    }
  }

  byte[] bytes(int from, int until) throws IOException {
    try (RandomAccessFile data = new RandomAccessFile(data().toFile(), "r")) {
      byte[] bytes = new byte[until - from];
      data.seek(from);
      data.readFully(bytes);
      return bytes;
    }
  }

  /** The number of the first record that passes {@code test}, which all later ones pass too. */
  private static int search(RandomAccessFile index, int records, Predicate<Chunk> test)
      throws IOException {
    int low = 0;
    int high = records;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (test.test(chunk(index, middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private static Chunk chunk(RandomAccessFile index, int number) throws IOException {
    return Chunk.from(read(index, number, 1));
  }

  private static ByteBuffer read(RandomAccessFile index, int first, int count) throws IOException {
    byte[] bytes = new byte[count * RECORD_BYTES];
    index.seek((long) first * RECORD_BYTES);
    index.readFully(bytes);
    return ByteBuffer.wrap(bytes);
  }
}
