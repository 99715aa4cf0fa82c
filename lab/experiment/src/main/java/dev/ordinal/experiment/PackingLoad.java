package dev.ordinal.experiment;

import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.workload.CsvRow;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.experiment.placement.PlacementPolicy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Measures the share of allocated GPUs under growing demand, beside published results. */
record PackingLoad(Openb openb, Map<Point, List<Curve>> runs) {
  private static final List<String> TASKS =
      List.of(
          "openb_pod_list_default.csv",
          "openb_pod_list_cpu250.csv",
          "openb_pod_list_gpuspec33.csv");

  private static final List<String> POLICIES =
      List.of("random", "fullest-of-8", "first-fit", "best-fit");

  /** The requested GPUs in percent of the existing ones. */
  private static final List<Double> LOADS = List.of(80.0, 90.0, 100.0, 110.0, 120.0, 130.0);

  private static final int NOMINAL = LOADS.indexOf(100.0);

  private static final String TEXT =
      "Tasks arrive in random order, some of them repeatedly, until they have requested 130 % of"
          + " the GPUs; none ends. Dashed lines are the means of ten seeds that the trace's authors"
          + " published for their own six policies.";

  /** The allocated GPUs in percent, for each demand. */
  private record Curve(List<Double> percent) {}

  private record Point(String tasks, String policy) {}

  static Chapter measure(Openb openb, int seeds, Workers workers)
      throws IOException, InterruptedException {
    Map<String, PlacementWorkload> traces = new TreeMap<>();
    List<Point> points = new ArrayList<>();
    for (String tasks : TASKS) {
      traces.put(tasks, openb.read(Openb.GPU_NODES, tasks));
      POLICIES.forEach(policy -> points.add(new Point(tasks, policy)));
    }
    PackingLoad load =
        new PackingLoad(
            openb,
            workers.all(
                "packing",
                points,
                seeds,
                (point, seed) ->
                    fill(Objects.requireNonNull(traces.get(point.tasks())), point.policy(), seed)));
    return load.chapter();
  }

  private static Curve fill(PlacementWorkload trace, String policy, int seed) {
    SplittableRandom random = new SplittableRandom(seed);
    PackedCluster cluster = new PackedCluster(trace.cluster(), PlacementPolicy.named(policy), seed);
    long capacity =
        trace.cluster().nodes().stream().mapToLong(node -> node.shape().gpuMilli()).sum();
    List<PendingTask> rest = new ArrayList<>(trace.tasks());
    List<Double> percent = new ArrayList<>();
    long arrived = 0;
    for (int count = 0; percent.size() < LOADS.size(); count++) {
      PendingTask task = next(trace, rest, random, count);
      cluster.arrive(task);
      arrived += task.request().gpuTotalMilli();
      if (100.0 * arrived >= LOADS.get(percent.size()) * capacity) {
        percent.add(100.0 * cluster.gpuMilli() / capacity);
      }
    }
    return new Curve(percent);
  }

  /** Returns every task once in random order, then random tasks again under new names. */
  private static PendingTask next(
      PlacementWorkload trace, List<PendingTask> rest, SplittableRandom random, int count) {
    if (rest.isEmpty()) {
      PendingTask again = trace.tasks().get(random.nextInt(trace.tasks().size()));
      return new PendingTask(again.name() + "-" + count, again.request());
    }
    int drawn = random.nextInt(rest.size());
    PendingTask task = rest.get(drawn);
    rest.set(drawn, rest.getLast());
    rest.removeLast();
    return task;
  }

  private Chapter chapter() throws IOException {
    List<Plot> plots = new ArrayList<>();
    List<String> findings = new ArrayList<>();
    ReportTable table = new ReportTable();
    for (String tasks : TASKS) {
      List<Plot.Line> lines = new ArrayList<>();
      for (String policy : POLICIES) {
        lines.add(
            new Plot.Line(
                policy, mean(runs.getOrDefault(new Point(tasks, policy), List.of())), false));
      }
      lines.addAll(published(tasks));
      StringBuilder finding = new StringBuilder(tasks + ", GPUs allocated at 100 % load:");
      for (Plot.Line line : lines) {
        addRow(table, tasks, line);
        finding.append(" %s %.2f %%;".formatted(line.label(), line.values().get(NOMINAL)));
      }
      findings.add(finding.substring(0, finding.length() - 1));
      plots.add(new Plot(tasks, "GPUs requested, percent", LOADS, lines));
    }
    return new Chapter(
        "packing-load",
        "Packing: GPUs allocated, beside published results",
        TEXT,
        findings,
        plots,
        table);
  }

  private static void addRow(ReportTable table, String tasks, Plot.Line line) {
    ReportTable.Row row =
        table
            .row()
            .cell("tasks", tasks)
            .cell("policy", line.label())
            .cell("by", line.expected() ? "published" : "ordinal");
    for (int i = 0; i < LOADS.size(); i++) {
      row.cell(column(LOADS.get(i)), line.values().get(i));
    }
  }

  private static String column(double load) {
    return Integer.toString((int) load);
  }

  private static List<Double> mean(List<Curve> curves) {
    return IntStream.range(0, LOADS.size())
        .mapToObj(load -> Mean.of(curves, curve -> curve.percent().get(load)).value())
        .toList();
  }

  private List<Plot.Line> published(String tasks) throws IOException {
    Map<String, List<Curve>> byPolicy = new TreeMap<>();
    for (CsvRow row : openb.published(tasks)) {
      List<Double> percent =
          LOADS.stream().map(load -> Double.valueOf(row.text(column(load)))).toList();
      byPolicy
          .computeIfAbsent(row.text("sc_policy"), _ -> new ArrayList<>())
          .add(new Curve(percent));
    }
    return byPolicy.entrySet().stream()
        .map(policy -> new Plot.Line(policy.getKey(), mean(policy.getValue()), true))
        .toList();
  }
}
