package dev.ordinal.replay.source;

import com.google.common.collect.Maps;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.MalformedCsvException;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.replay.trace.Speeds;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** Turns the columns that have no other meaning into tags or attributes. */
final class FurtherColumns {
  /** A job has at most 50 tags, and a replay adds some. */
  private static final int COLUMNS_MAX = 40;

  /** Holds the name of each tag or attribute, by its column. */
  private final Map<String, String> names = new LinkedHashMap<>();

  private final Set<String> speeds = new HashSet<>();
  private final List<String> dropped = new ArrayList<>();

  private final boolean hasUntitled;

  private FurtherColumns(List<CsvRow> rows) {
    this.hasUntitled = rows.stream().anyMatch(CsvRow::hasUntitledValue);
  }

  /** Reads those of instances. */
  static FurtherColumns ofNodes(List<CsvRow> rows, Set<String> used) {
    FurtherColumns columns = new FurtherColumns(rows);
    titles(rows, used).forEach(title -> columns.add(title, rows, FurtherColumns::isAttribute));
    return columns;
  }

  /** Reads those of tasks, and notes what a replay cannot use. */
  static FurtherColumns ofTasks(List<CsvRow> rows, Set<String> used, TraceBuilder trace) {
    Map<String, String> speedTags = new HashMap<>();
    trace
        .gpuModels()
        .map(Speeds.TAG_PREFIX::concat)
        .filter(tag -> isTag(tag, ""))
        .forEach(tag -> speedTags.put(CsvRow.columnOf(tag), tag));
    FurtherColumns columns = new FurtherColumns(rows);
    for (String title : titles(rows, used)) {
      String column = CsvRow.columnOf(title);
      String speed = speedTags.get(column);
      if (speed != null && columns.names.size() < COLUMNS_MAX) {
        columns.names.put(column, speed);
        columns.speeds.add(column);
      } else {
        columns.add(title, rows, FurtherColumns::isTag);
      }
      if (speed == null && column.startsWith(Speeds.TAG_PREFIX)) {
        trace.note(
            "The column %s names no model of the nodes, so it sets no speed.".formatted(title));
      }
    }
    columns.note("tags", trace);
    return columns;
  }

  private static List<String> titles(List<CsvRow> rows, Set<String> used) {
    return rows.getFirst().header().stream()
        .map(String::strip)
        .filter(title -> !title.isEmpty() && !used.contains(CsvRow.columnOf(title)))
        .toList();
  }

  private void add(String title, List<CsvRow> rows, BiPredicate<String, String> isValid) {
    String column = CsvRow.columnOf(title);
    if (names.size() < COLUMNS_MAX
        && !names.containsKey(column)
        && rows.stream()
            .map(row -> row.text(column))
            .distinct()
            .allMatch(text -> isValid.test(title, text))) {
      names.put(column, title);
    } else {
      dropped.add(title);
    }
  }

  private static boolean isTag(String key, String value) {
    try {
      var _ = Tags.checked(List.of(new Tag(key, value)));
      return !key.startsWith(JobOptions.OWN_TAGS);
    } catch (EcsException _) {
      return false;
    }
  }

  private static boolean isAttribute(String name, String value) {
    try {
      return Attribute.of(name, value).checked().isCustom() && !name.equals(Gpu.MODEL);
    } catch (EcsException _) {
      return false;
    }
  }

  /** Names the columns that a replay only passes on, or leaves out. */
  void note(String kind, TraceBuilder trace) {
    Collection<String> passed = Maps.filterKeys(names, each -> !speeds.contains(each)).values();
    if (!passed.isEmpty()) {
      trace.note(
          "These columns only become %s, for custom schedulers to read: %s."
              .formatted(kind, String.join(", ", passed)));
    }
    if (hasUntitled) {
      trace.note("A column without a name cannot give %s, and is left out.".formatted(kind));
    }
    if (!dropped.isEmpty()) {
      trace.note(
          ("These columns cannot be %s, and are left out: %s."
                  + " Use at most %d, with short names and values of letters and digits.")
              .formatted(kind, String.join(", ", dropped), COLUMNS_MAX));
    }
  }

  /** Returns the fields of a row that are not empty, by the name of their tag or attribute. */
  List<Tag> of(CsvRow row) throws MalformedCsvException {
    List<Tag> fields = new ArrayList<>();
    for (Map.Entry<String, String> name : names.entrySet()) {
      String column = name.getKey();
      if (!row.text(column).isEmpty()) {
        fields.add(
            new Tag(
                name.getValue(), speeds.contains(column) ? speed(row, column) : row.text(column)));
      }
    }
    return fields;
  }

  TraceTask tag(TraceTask task, CsvRow row) throws MalformedCsvException {
    return task.on(task.terms().tagged(of(row)));
  }

  /** A spreadsheet may have written a decimal comma. */
  private static String speed(CsvRow row, String column) throws MalformedCsvException {
    return Speeds.parse(row.text(column).replace(',', '.'))
        .orElseThrow(() -> row.malformed(column, Speeds.ALLOWED))
        .toString();
  }
}
