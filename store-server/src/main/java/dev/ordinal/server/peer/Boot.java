package dev.ordinal.server.peer;

/**
 * One boot of a disk.
 *
 * @param boot the boot count, from 1
 * @param process a random ID that the process chose
 */
public record Boot(long boot, long process) {
  @Override
  public String toString() {
    return boot + " " + process;
  }

  /** Reads what {@link #toString} makes. */
  static Boot parse(String text) {
    int space = text.indexOf(' ');
    return new Boot(
        Long.parseLong(text.substring(0, space)), Long.parseLong(text.substring(space + 1)));
  }
}
