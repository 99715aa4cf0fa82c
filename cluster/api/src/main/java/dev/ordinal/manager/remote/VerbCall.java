package dev.ordinal.manager.remote;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Asks a manager to run a {@link ClusterVerb}. The caller sends the verb's input, and finishes.
 * Each message of the manager begins with a byte that says what follows. The first is an empty
 * output, which accepts the verb.
 *
 * @param verb its whole name, such as {@code ordinal batch list}
 * @param columns as in {@link CommandCall}; null: the output is no terminal
 */
public record VerbCall(String verb, List<String> words, @Nullable Integer columns) {
  public static final String KIND = "verb";

  /** Whole characters in UTF-8 follow. */
  public static final byte OUTPUT = 1;

  public static final byte ERROR = 2;

  /** The exit code follows as text. It is the last message. */
  public static final byte EXIT = 3;

  /** A manager holds the input in its memory. */
  public static final int INPUT_BYTES_MAX = 32 << 20;

  /** All arguments must fit into one message. */
  static final int WORDS_BYTES_MAX = 48 << 10;

  public VerbCall {
    words = List.copyOf(words);
  }

  public VerbCall(String verb, List<String> words) {
    this(verb, words, null);
  }
}
