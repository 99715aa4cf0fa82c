package dev.ordinal.cli.print;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Prints a verb's result as text or JSON. A verb with long output checks {@link #isRead} and stops
 * when the pipe is closed.
 */
public final class Printer {
  private static final Path STANDARD_OUTPUT = Path.of("/dev/fd/1");
  private static final int KIND_OF_FILE = 0170000;
  private static final int PIPE = 0010000;
  private static final int SOCKET = 0140000;

  /** Characters between two checks for write errors. Each check flushes. */
  private static final int UNSEEN_MAX = 1 << 16;

  private final PrintWriter out;
  private final boolean json;
  private int unseen;
  private volatile boolean read = true;

  /** Standard output could not be written. */
  public static final class OutputLost extends RuntimeException {
    private OutputLost() {
      super("the result could not be written to standard output; its disk may be full");
    }
  }

  /** The reader has closed the pipe. It ends a verb without an error. */
  public static final class Unread extends RuntimeException {
    private Unread() {}
  }

  public Printer(PrintWriter out, boolean json) {
    this.out = out;
    this.json = json;
  }

  public boolean isJson() {
    return json;
  }

  /** False once the reader has closed the pipe, as {@code head} does. */
  public boolean isRead() {
    return read;
  }

  /** Prints one result: {@code value} as one line of JSON, or what {@code text} makes of it. */
  public void print(Object value, Supplier<String> text) {
    print(json ? json(value) : text.get());
  }

  /** Prints {@code line} and a line break, now. */
  public void print(String line) {
    out.println(line);
    look();
  }

  /** Writes a part of a long result; {@link #print(String)} has to follow at its end. */
  public void write(String part) {
    out.write(part);
    unseen += part.length();
    if (unseen > UNSEEN_MAX) {
      look();
    }
  }

  /**
   * Writes one of many lines; {@link #flush} has to follow the last.
   *
   * @throws Unread once the reader has closed the pipe
   */
  public void writeLine(String line) {
    write(line + System.lineSeparator());
    if (!read) {
      throw new Unread();
    }
  }

  public void flush() {
    look();
  }

  /** Writes {@code bytes} to standard output as they are, now. */
  public void write(byte[] bytes) {
    out.flush();
    System.out.write(bytes, 0, bytes.length);
    System.out.flush();
    if (System.out.checkError()) {
      lost();
    }
  }

  public static String json(Object value) {
    return JsonMapper.shared().writeValueAsString(value);
  }

  private void look() {
    unseen = 0;
    if (out.checkError() && read) {
      lost();
    }
  }

  private void lost() {
    if (!isPipe()) {
      throw new OutputLost();
    }
    read = false;
  }

  /** A closed pipe is not a failure, but a full disk is. */
  private static boolean isPipe() {
    try {
      int kind = (int) Files.getAttribute(STANDARD_OUTPUT, "unix:mode") & KIND_OF_FILE;
      return kind == PIPE || kind == SOCKET;
    } catch (IOException | UnsupportedOperationException unknown) {
      return true;
    }
  }
}
