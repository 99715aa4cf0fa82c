package dev.ordinal.cli.print;

import dev.ordinal.terminal.StandardOutput;
import java.io.PrintWriter;
import java.util.function.Supplier;
import tools.jackson.databind.json.JsonMapper;

/**
 * Prints a verb's result as text or JSON. A verb with long output checks {@link #isRead} and stops
 * when the pipe is closed.
 */
public final class Printer {
  /** Characters between two checks for write errors. Each check flushes. */
  private static final int UNSEEN_MAX = 1 << 16;

  private final PrintWriter out;
  private final boolean json;
  private int unseen;
  private volatile boolean read = true;

  /** Standard output could not be written. */
  public static final class OutputLost extends RuntimeException {
    private OutputLost() {
      super(StandardOutput.LOST);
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
    if (!StandardOutput.hasReaderLeft()) {
      throw new OutputLost();
    }
    read = false;
  }
}
