package dev.ordinal.experiment;

import com.google.common.io.Resources;
import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.CsvTable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The conflicts that an independent model expects. It is a short program that shares no code with
 * Ordinal: {@code experiment/model/conflict_model.py}.
 */
record ConflictModel(Map<ConflictPoint, Expected> points) {
  private static final String TABLE = "conflict-model.csv";
  private static final List<String> COLUMNS =
      List.of("choice", "detection", "commit", "schedulers", "conflict_fraction", "placed_share");

  /** Means over several seeds. */
  record Expected(double conflictFraction, double placedShare) {
    private static final double SHARE = 0.2;
    private static final double LEAST = 0.02;

    /** Whether a value is within a fifth of the expected one, or within 0.02 if that is more. */
    boolean admits(double measured) {
      double distance = Math.abs(measured - conflictFraction);
      return distance <= Math.max(SHARE * conflictFraction, LEAST);
    }
  }

  static ConflictModel load() throws IOException {
    Map<ConflictPoint, Expected> points = new HashMap<>();
    byte[] table = Resources.toByteArray(Resources.getResource(ConflictModel.class, TABLE));
    CsvTable.read(TABLE, table, COLUMNS, row -> points.put(point(row), expected(row)));
    return new ConflictModel(points);
  }

  private static ConflictPoint point(CsvRow row) {
    return new ConflictPoint(
        row.text("choice"),
        new ConflictPoint.Way(
            Detection.valueOf(row.text("detection").toUpperCase(Locale.ROOT)),
            CommitMode.valueOf(row.text("commit").toUpperCase(Locale.ROOT)),
            1),
        Integer.parseInt(row.text("schedulers")));
  }

  private static Expected expected(CsvRow row) {
    return new Expected(
        Double.parseDouble(row.text("conflict_fraction")),
        Double.parseDouble(row.text("placed_share")));
  }

  /** The expected values; empty for tasks with alternatives, which the model does not know. */
  Optional<Expected> expected(ConflictPoint point) {
    return Optional.ofNullable(points.get(point));
  }
}
