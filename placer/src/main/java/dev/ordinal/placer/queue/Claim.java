package dev.ordinal.placer.queue;

import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.placer.fit.Fleet;
import dev.ordinal.placer.fit.Machine;
import dev.ordinal.placer.request.Needs;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The reservation of a call: one row for each of its tasks. */
public record Claim(List<Part> parts) {
  /**
   * One row.
   *
   * @param allocations reservations, and names that were free. A machine's comes first
   * @param lease 0 if the row does not exist
   */
  public record Part(Key row, List<Allocation> allocations, long lease) {}

  /** The pools and names that it holds. */
  List<Key> keys() {
    return parts.stream()
        .flatMap(part -> part.allocations.stream())
        .map(Allocation::pool)
        .distinct()
        .toList();
  }

  /** Whether each of its rows has these allocations, in any order. */
  boolean holds(List<List<Allocation>> wanted) {
    return IntStream.range(0, parts.size())
        .allMatch(i -> sorted(parts.get(i).allocations).equals(sorted(wanted.get(i))));
  }

  private static List<Allocation> sorted(List<Allocation> allocations) {
    return allocations.stream().sorted(Comparator.comparing(Allocation::pool)).toList();
  }

  /** The machine that it has for a task; null if it has none. */
  @Nullable Machine machine(int task, Needs needs, Fleet fleet) {
    List<Allocation> allocations = parts.get(task).allocations;
    return allocations.isEmpty() || !allocations.getFirst().amounts().equals(needs.size().amounts())
        ? null
        : fleet.machine(allocations.getFirst().pool());
  }
}
