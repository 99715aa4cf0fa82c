package dev.ordinal.terminal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Detects lost output. A closed pipe is not a failure, but a full disk is. */
public final class StandardOutput {
  public static final String LOST =
      "the result could not be written to standard output; its disk or pipe may be full";

  private static final int LOST_CODE = 74;
  private static final int KIND_OF_FILE = 0170000;
  private static final int PIPE = 0010000;
  private static final int SOCKET = 0140000;

  private StandardOutput() {}

  /** Returns the exit code of a verb that has returned {@code code}, and reports lost output. */
  public static int exitCode(String verb, int code, PrintWriter out, PrintWriter err) {
    // A verb that runs for a remote caller writes elsewhere, so both must have failed.
    if (!out.checkError() || !System.out.checkError() || hasReaderLeft()) {
      return code;
    }
    err.println(verb + ": " + LOST);
    err.flush();
    return code == 0 ? LOST_CODE : code;
  }

  /**
   * Returns whether a write error only means that the reader has left. A full pipe that does not
   * block fails too, and {@code System.out} hides the cause, so this writes once more to learn it.
   */
  public static boolean hasReaderLeft() {
    if (!isPipe()) {
      return false;
    } else if (!System.out.checkError()) {
      return true;
    }
    try {
      new FileOutputStream(FileDescriptor.out).write('\n');
      return false;
    } catch (IOException failure) {
      return isBrokenPipe(failure);
    }
  }

  /** Only the message tells, and the system translates it. So this breaks a pipe to compare. */
  public static boolean isBrokenPipe(IOException failure) {
    try {
      Pipe pipe = Pipe.open();
      try (Pipe.SinkChannel sink = pipe.sink()) {
        pipe.source().close();
        int _ = sink.write(ByteBuffer.allocate(1));
        return false;
      }
    } catch (IOException broken) {
      return Objects.equals(broken.getMessage(), failure.getMessage());
    }
  }

  private static boolean isPipe() {
    try {
      int kind = (int) Files.getAttribute(Path.of("/dev/fd/1"), "unix:mode") & KIND_OF_FILE;
      return kind == PIPE || kind == SOCKET;
    } catch (IOException | UnsupportedOperationException unknown) {
      return true;
    }
  }
}
