package dev.ordinal.testsupport.protocol;

/**
 * The answer to a {@link Request}.
 *
 * @param nextSeed the first seed that none of the sweeps has used
 */
public record Reply(Tally tally, long nextSeed) {
  /** Begins the line of a reply. The JVM and the children of tests write to the same stream. */
  public static final String PREFIX = "ordinal-worker-reply: ";

  /** Reads what {@link #toString} wrote. */
  public static Reply parse(String line) {
    String[] words = line.substring(PREFIX.length()).split(" ", 2);
    return new Reply(Tally.parse(words[1]), Long.parseLong(words[0]));
  }

  @Override
  public String toString() {
    return PREFIX + nextSeed + " " + tally;
  }
}
