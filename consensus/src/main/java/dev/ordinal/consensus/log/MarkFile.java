package dev.ordinal.consensus.log;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Stores the {@link Mark} in two alternating slots of one page each. Writes go to one slot until a
 * sync, then to the other, so a torn write never damages the last synced copy. The file is
 * memory-mapped: a write survives a process crash, but only a sync survives a power loss.
 */
final class MarkFile implements AutoCloseable {
  private static final int PAGE_BYTES = 4096;

  private final FileChannel channel;
  private final Arena mapping = Arena.ofShared();
  private final ByteBuffer pages;
  private final ByteBuffer buffer = ByteBuffer.allocate(Mark.BYTES);
  private int slot;
  private long sequence;
  private Mark mark;
  private boolean dirty;

  private MarkFile(FileChannel channel, int slot, long sequence, Mark mark) throws IOException {
    this.channel = channel;
    this.pages =
        channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * PAGE_BYTES, mapping).asByteBuffer();
    this.slot = slot;
    this.sequence = sequence;
    this.mark = mark;
  }

  static void create(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE);
    channel.write(ByteBuffer.allocate(2 * PAGE_BYTES), 0);
    try (MarkFile marks = new MarkFile(channel, 0, 0, Mark.FORMATTED)) {
      marks.write(Mark.FORMATTED);
      channel.force(true);
    }
  }

  /** Empty if the file is there and neither slot is intact. */
  static Optional<MarkFile> open(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    Optional<Mark.Numbered> first = read(channel, 0);
    Optional<Mark.Numbered> second = read(channel, 1);
    if (first.isEmpty() && second.isEmpty()) {
      channel.close();
      return Optional.empty();
    }
    long firstSequence = first.map(Mark.Numbered::sequence).orElse(-1L);
    long secondSequence = second.map(Mark.Numbered::sequence).orElse(-1L);
    int newer = firstSequence > secondSequence ? 0 : 1;
    Mark.Numbered found = (newer == 0 ? first : second).orElseThrow();
    return Optional.of(new MarkFile(channel, 1 - newer, found.sequence(), found.mark()));
  }

  private static Optional<Mark.Numbered> read(FileChannel channel, int slot) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(Mark.BYTES);
    channel.read(buffer, (long) slot * PAGE_BYTES);
    return Mark.decode(buffer.flip());
  }

  Mark mark() {
    return mark;
  }

  void write(Mark next) {
    sequence++;
    next.encode(sequence, buffer);
    pages.put(slot * PAGE_BYTES, buffer, 0, Mark.BYTES);
    mark = next;
    dirty = true;
  }

  void sync() throws IOException {
    if (dirty) {
      channel.force(false);
      slot = 1 - slot;
      dirty = false;
    }
  }

  @Override
  public void close() throws IOException {
    if (channel.isOpen()) {
      mapping.close();
      channel.close();
    }
  }
}
