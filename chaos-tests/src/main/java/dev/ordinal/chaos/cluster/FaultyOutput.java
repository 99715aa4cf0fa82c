package dev.ordinal.chaos.cluster;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** A stream that blocks like a full pipe while a {@link FaultNote} says so. */
final class FaultyOutput extends FilterOutputStream {
  private final FaultNote note;

  FaultyOutput(OutputStream output, FaultNote note) {
    super(output);
    this.note = note;
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (note.strike(DiskWrite.OUTPUT) == DiskFault.HUNG) {
      note.awaitRepair(DiskWrite.OUTPUT);
    }
    out.write(bytes, offset, length);
  }
}
