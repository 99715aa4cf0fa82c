package dev.ordinal.manager.inspect;

import java.util.List;
import java.util.stream.Stream;

/**
 * All rows of a table, in one state of the store. A row is computed only when it is read.
 *
 * @param older those of the archive, which follow the others
 */
public record Matches<T>(List<T> live, Stream<T> older) {
  public Stream<T> all() {
    return Stream.concat(live.stream(), older);
  }
}
