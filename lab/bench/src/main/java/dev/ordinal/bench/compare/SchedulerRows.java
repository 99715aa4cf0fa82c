package dev.ordinal.bench.compare;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.Setting;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;

/**
 * Measures the rows of schedulers that share one cluster of nodes. All that are compared with each
 * other under the same policy form a heat, in which their windows alternate.
 */
final class SchedulerRows {
  /**
   * A system warms up in the row that is nearest to this, which has conflicts and large batches.
   */
  private static final int WARM_UP_SCHEDULERS = 16;

  /** For a system that has only its client to warm up. */
  private static final int CLIENT_WARM_UP_SECONDS = 10;

  private final CompareOptions options;
  private final PrintWriter progress;
  private final List<Entry> entries;

  /** One system in one row. */
  private record Entry(Contender contender, BenchRow row) {
    int schedulers() {
      return row.clients();
    }

    /** Equal for the entries that run the same code. */
    List<?> mechanism() {
      return List.of(
          contender,
          row.placesByPools(),
          row.placesByReadSets(),
          row.placesSingly(),
          row.callsPlacer());
    }

    List<Setting> settings() {
      return contender.tested().settings(row);
    }
  }

  private record Heat(List<Entry> entries, boolean ownNodes) {}

  private SchedulerRows(CompareOptions options, List<Entry> entries, PrintWriter progress) {
    this.options = options;
    this.entries = entries;
    this.progress = progress;
  }

  /** The row {@code long-lived} has other nodes, so it needs new replicas and its own warm-up. */
  static List<SchedulerRows> byCluster(
      CompareOptions options, List<Contender> contenders, PrintWriter progress) {
    return Arrays.stream(BenchRow.values())
        .filter(BenchRow::places)
        .flatMap(row ->
            contenders.stream().filter(each -> each.does(row)).map(each -> new Entry(each, row)))
        .collect(groupingBy(entry -> entry.row == BenchRow.LONG_LIVED, TreeMap::new, toList()))
        .values()
        .stream()
        .map(entries -> new SchedulerRows(options, entries, progress))
        .toList();
  }

  private List<Heat> heats() {
    List<Heat> heats = new ArrayList<>();
    entries.stream()
        .collect(groupingBy(entry -> entry.row.ofOthers(), LinkedHashMap::new, toList()))
        .forEach((row, rivals) ->
            options
                .placing()
                .policies(row.clients())
                .forEach(own -> heats.add(new Heat(rivals, own))));
    return heats;
  }

  private List<Entry> warmUps() {
    Comparator<Entry> distance =
        Comparator.comparingInt(entry -> Math.abs(entry.schedulers() - WARM_UP_SCHEDULERS));
    return entries.stream()
        .collect(groupingBy(Entry::mechanism, LinkedHashMap::new, toList()))
        .values()
        .stream()
        .map(alike -> Collections.min(alike, distance))
        .toList();
  }

  /** The least time for which these rows put load on the systems. */
  Duration loadTime() {
    Duration time = Duration.ofSeconds(warmUps().stream().mapToInt(this::warmUpSeconds).sum());
    for (Heat heat : heats()) {
      for (Entry entry : heat.entries) {
        int batches = Math.min(2, options.batches(entry.row).size());
        int trials = hasChoice(entry) ? batches : 0;
        time =
            time.plusSeconds(options.rowWarmUpSeconds())
                .plus(Course.SHORT_RAMP.plusSeconds(options.trialSeconds()).multipliedBy(trials))
                .plusSeconds(options.seconds())
                .plus(
                    Course.SHORT_RAMP
                        .plusSeconds(options.seconds())
                        .multipliedBy(options.windows()));
      }
    }
    return time;
  }

  List<RowResult> measure() throws InterruptedException {
    entries.forEach(entry -> entry.contender.retireUsedReplicas());
    List<RowResult> results = new ArrayList<>();
    for (Entry entry : warmUps()) {
      Course course = course(entry, options.placing().policies(entry.schedulers()).getLast());
      warmUp(entry, course, warmUpSeconds(entry));
      course.disconnect();
      RowResult warmUp = course.result(options.randomRows(entry.row).keys());
      if (!warmUp.failures().isEmpty()) {
        results.add(warmUp);
      }
    }
    for (Heat heat : heats()) {
      results.addAll(measure(heat));
    }
    return results;
  }

  private int warmUpSeconds(Entry entry) {
    return entry.contender.tested().needsWarmUp()
        ? options.warmUpSeconds()
        : Math.min(options.warmUpSeconds(), CLIENT_WARM_UP_SECONDS);
  }

  private List<RowResult> measure(Heat heat) throws InterruptedException {
    List<Course> courses =
        heat.entries.stream().map(entry -> course(entry, heat.ownNodes)).toList();
    try {
      for (int i = 0; i < courses.size(); i++) {
        Rest.await(courses.size());
        prepare(heat.entries.get(i), courses.get(i));
      }
      for (Course course : courses) {
        // Refused tasks take a while to pile up, and the first window needs history to drop.
        course.warmUp(options.seconds());
      }
      for (int window = 1; window <= options.windows(); window++) {
        for (Course course : courses) {
          Rest.await(courses.size());
          course.measure(window, options.windows(), Course.SHORT_RAMP, options.seconds());
        }
      }
    } finally {
      courses.forEach(Course::disconnect);
    }
    int keys = options.randomRows(heat.entries.getFirst().row).keys();
    return courses.stream().map(course -> course.result(keys)).toList();
  }

  private void prepare(Entry entry, Course course) throws InterruptedException {
    warmUp(entry, course, options.rowWarmUpSeconds());
    if (hasChoice(entry)) {
      course.disconnect();
      course.tune(options.batches(entry.row), entry.settings());
    }
    course.disconnect();
    if (entry.contender.tested().prefersNewReplicas()) {
      entry.contender.retireUsedReplicas();
    }
  }

  private boolean hasChoice(Entry entry) {
    return options.batches(entry.row).size() > 1 || !entry.settings().isEmpty();
  }

  /** In stretches as long as a window, so that the store drops its history as it will later. */
  private void warmUp(Entry entry, Course course, int seconds) throws InterruptedException {
    if (seconds > 0) {
      progress.println(
          "%s, %s: warming up for %d s".formatted(entry.row, entry.contender.name(), seconds));
    }
    for (int left = seconds; left > 0; left -= options.seconds()) {
      course.warmUp(Math.min(left, options.seconds()));
    }
  }

  private Course course(Entry entry, boolean ownNodes) {
    Tuning first = new Tuning(entry.schedulers(), options.batches(entry.row).getFirst());
    for (Setting setting : entry.settings()) {
      first = first.with(setting.name(), setting.values().getFirst());
    }
    return new Course(
        new Course.Subject(entry.row, entry.contender.name(), ownNodes),
        new SchedulerStretches(
            entry.contender, entry.row, options.placing().scenario(entry.row, ownNodes)),
        first,
        options.trialSeconds(),
        progress);
  }
}
