package dev.ordinal.experiment;

import dev.ordinal.experiment.cell.ClassFigures;
import dev.ordinal.experiment.cell.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Measures whether large jobs are placed less often than small ones, and after how many attempts.
 */
record Starvation(Extent extent, Map<ConflictPoint, List<ClassFigures>> runs) {
  private static final String TEXT =
      "The same runs, by the number of tasks in a job. The more tasks a transaction has, the more"
          + " can conflict. Jobs that were not placed were still waiting at the end of the run.";

  private static final String POLICY = "random";

  private static final List<Size> SIZES =
      List.of(new Size(1, 4), new Size(5, 9), new Size(10, 19), new Size(20, 100));

  /** Jobs with {@code least} to {@code most} tasks. */
  private record Size(int least, int most) {
    boolean admits(int tasks) {
      return tasks >= least && tasks <= most;
    }
  }

  /**
   * The results for jobs of one size.
   *
   * @param attempts the attempts of each placed job, ascending
   */
  private record Fate(int came, List<Integer> attempts) {
    static Fate of(List<ClassFigures> figures, Size size) {
      long came =
          figures.stream().flatMap(each -> each.came().stream()).filter(size::admits).count();
      List<Integer> attempts =
          figures.stream()
              .flatMap(each -> each.efforts().stream())
              .filter(effort -> size.admits(effort.tasks()))
              .map(Effort::attempts)
              .sorted()
              .toList();
      return new Fate((int) came, attempts);
    }

    /**
     * The share of arrived jobs that were placed. Jobs already waiting at the start can make it
     * more than 1.
     */
    double placedShare() {
      return came == 0 ? Double.NaN : (double) attempts.size() / came;
    }

    double mean() {
      return attempts.stream().mapToInt(Integer::intValue).average().orElse(Double.NaN);
    }

    @Override
    public String toString() {
      return attempts.isEmpty()
          ? "none is placed"
          : "%.0f %% are placed, after %.1f attempts on average"
              .formatted(100 * placedShare(), mean());
    }

    double quantile(double part) {
      int last = attempts.size() - 1;
      return last < 0
          ? Double.NaN
          : attempts.get(Math.min(last, (int) (part * attempts.size()))).doubleValue();
    }
  }

  Chapter chapter() {
    return new Chapter(
        "starvation", "Whether large jobs starve", TEXT, findings(), List.of(plot()), table());
  }

  private Fate fate(ConflictPoint.Way way, Size size) {
    ConflictPoint point = new ConflictPoint(POLICY, way, extent.schedulers().getLast());
    return Fate.of(runs.getOrDefault(point, List.of()), size);
  }

  private List<String> findings() {
    List<String> findings = new ArrayList<>();
    for (ConflictPoint.Way way : ConflictPoint.Way.ALL) {
      Fate small = fate(way, SIZES.getFirst());
      Fate large = fate(way, SIZES.getLast());
      findings.add(
          "%s, %d schedulers: of the largest jobs %s; of the smallest %.0f %%, after %.1f"
              .formatted(
                  way,
                  extent.schedulers().getLast(),
                  large,
                  100 * small.placedShare(),
                  small.mean()));
    }
    return findings;
  }

  private Plot plot() {
    List<Plot.Line> lines =
        ConflictPoint.Way.ALL.stream()
            .map(way -> Plot.Line.measured(way, SIZES, size -> fate(way, size).placedShare()))
            .toList();
    return new Plot(
        "Share of jobs placed, %s, %d schedulers".formatted(POLICY, extent.schedulers().getLast()),
        "tasks in a job, at least",
        SIZES.stream().map(size -> (double) size.least()).toList(),
        lines);
  }

  private ReportTable table() {
    ReportTable table = new ReportTable();
    runs.forEach((point, figures) -> {
      for (Size size : SIZES) {
        Fate fate = Fate.of(figures, size);
        point
            .row(table)
            .cell("tasks_min", size.least())
            .cell("tasks_max", size.most())
            .cell("jobs", fate.came())
            .cell("placed", fate.attempts().size())
            .cell("attempts_mean", fate.mean())
            .cell("attempts_p99", fate.quantile(0.99))
            .cell("attempts_max", fate.quantile(1));
      }
    });
    return table;
  }
}
