package dev.ordinal.agent.output;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;

/** Appends to the files of a segment. Nothing is synced: a power failure can lose the end. */
final class SegmentWriter implements AutoCloseable {
  private final FileOutputStream data;
  private final FileOutputStream index;

  /** Creates the files of an empty segment, and points the link {@code output} to the new one. */
  SegmentWriter(Segment segment) throws IOException {
    boolean isNew = segment.length() == 0;
    PrivateFolders.create(segment.folder());
    this.data = PrivateFolders.open(segment.data(), !isNew);
    try {
      if (isNew) {
        Path link = segment.folder().resolve(ContainerLog.LATEST);
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, segment.data().getFileName());
      }
      this.index = PrivateFolders.open(segment.index(), !isNew);
    } catch (IOException e) {
      data.close();
      throw e;
    }
  }

  /**
   * Returns the longer segment. Times never decrease, so that they can be searched.
   *
   * @param floorNanos the time of the container's last chunk
   */
  Segment append(Segment segment, OutputBatch batch, long floorNanos) throws IOException {
    ByteBuffer records = ByteBuffer.allocate(batch.chunks().size() * Segment.RECORD_BYTES);
    long nanos = floorNanos;
    for (Segment.Chunk chunk : batch.chunks()) {
      nanos = Math.max(nanos, chunk.nanos());
      new Segment.Chunk(nanos, segment.length() + chunk.end(), chunk.source()).writeTo(records);
    }
    batch.bytes().writeTo(data);
    index.write(records.array());
    return new Segment(
        segment.folder(),
        segment.start(),
        segment.length() + batch.bytes().size(),
        segment.records() + batch.chunks().size(),
        nanos);
  }

  @Override
  public void close() throws IOException {
    try (data) {
      index.close();
    }
  }
}
