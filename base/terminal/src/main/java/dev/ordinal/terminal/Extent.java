package dev.ordinal.terminal;

import picocli.CommandLine.Model.CommandSpec;

/**
 * Says how much of a result a command prints. Only text on a terminal is ever shortened, because a
 * program that reads JSON, a pipe or a file would take the part for the whole.
 */
public enum Extent {
  /** Default limits apply, and long values and IDs may be abbreviated. */
  BRIEF,
  WHOLE;

  /** Ends the description of an option that is read with {@link #limit}. */
  public static final String LIMIT_HELP =
      " (default: ${DEFAULT-VALUE} on a terminal; all for JSON, a pipe or a file).";

  public static Extent of(boolean isJson) {
    return isJson ? WHOLE : ofText();
  }

  public static Extent ofText() {
    return Screen.isThere() ? BRIEF : WHOLE;
  }

  /**
   * Returns the {@code value} of a limiting option, or {@link Long#MAX_VALUE} if that is only its
   * default, and the output must be whole.
   */
  public long limit(CommandSpec verb, String option, long value) {
    return this == BRIEF || verb.commandLine().getParseResult().hasMatchedOption(option)
        ? value
        : Long.MAX_VALUE;
  }

  public <T> T choose(T whole, T brief) {
    return this == WHOLE ? whole : brief;
  }
}
