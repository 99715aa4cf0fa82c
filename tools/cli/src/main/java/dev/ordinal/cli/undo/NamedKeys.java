package dev.ordinal.cli.undo;

import dev.ordinal.client.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Keys to tell the user about. It keeps the first few, and counts the others. */
public final class NamedKeys {
  private static final int NAMED_MAX = 10;

  private final List<String> names = new ArrayList<>();
  private long count;

  public void add(Key key) {
    if (count++ < NAMED_MAX) {
      names.add(key.toString());
    }
  }

  public long count() {
    return count;
  }

  /** Says the keys between two texts, if there are any. */
  public void report(Consumer<String> say, String before, String after) {
    if (count > 0) {
      String more = count > NAMED_MAX ? " and %,d more".formatted(count - NAMED_MAX) : "";
      say.accept(before + String.join(", ", names) + more + after);
    }
  }
}
