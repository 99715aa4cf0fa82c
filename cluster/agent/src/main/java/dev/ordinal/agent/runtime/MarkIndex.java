package dev.ordinal.agent.runtime;

import com.google.common.base.Suppliers;
import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Finds the processes of all marks by one look at the machine. It reads only new processes. */
final class MarkIndex {
  private static final Duration KEPT = Duration.ofMillis(500);

  private Map<Long, String> marks = new HashMap<>();
  private final Supplier<ListMultimap<String, Long>> byMark =
      Suppliers.memoizeWithExpiration(this::scan, KEPT);

  /** It may lack the newest processes, and the one that has set the mark. */
  List<Long> processes(String mark) {
    return byMark.get().get(mark);
  }

  private ListMultimap<String, Long> scan() {
    Map<Long, String> present = new HashMap<>();
    ProcessIds.all()
        .forEach(id -> present.put(id, marks.computeIfAbsent(id, ProcessMarks::markOf)));
    marks = present;
    return Multimaps.invertFrom(Multimaps.forMap(present), ArrayListMultimap.create());
  }
}
