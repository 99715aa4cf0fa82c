package dev.ordinal.replay.report;

import dev.ordinal.replay.measure.Report;
import dev.ordinal.terminal.Extent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The figures that the terminal and the page show: a line for each, with a cell for each run. */
final class Comparison {
  private static final int SHARES_MAX = 20;

  private final Report report;
  private final Extent extent;

  /** Which values of a figure are better. */
  enum Better {
    HIGHER,
    LOWER,
    NEITHER
  }

  record Section(String title, List<Line> lines) {}

  record ClassWaits(String name, String size, List<Line> lines) {
    Section section() {
      return new Section("Waits of %s, %s".formatted(name, size), lines);
    }
  }

  record Line(String label, Better better, List<Cell> cells) {}

  record Cell(double value, String text) {}

  /** The figures of each scheduler or share in a run that has several. */
  record Breakdown(String run, List<String> columns, List<List<String>> rows) {}

  Comparison(Report report, Extent extent) {
    this.extent = extent;
    this.report = report;
  }

  String summary() {
    return "%s in %s, on %s%s"
        .formatted(
            counted(report.tasks(), "task"),
            Unit.SECONDS.text(report.windowSeconds()),
            counted(report.instances(), "instance"),
            report.gpus() == 0 ? "" : " with " + counted(report.gpus(), "GPU"));
  }

  /** The sections about whole runs. */
  List<Section> overall() {
    return List.of(allocation(), waits(), completion(), contention());
  }

  /** The figures at the top of the page. */
  List<Line> headlines() {
    return List.of(
        report.gpus() > 0
            ? line(
                "GPU allocated, mean", Unit.PERCENT, Better.HIGHER, run -> run.gpuPercent().mean())
            : line(
                "CPU allocated, mean", Unit.PERCENT, Better.HIGHER, run -> run.cpuPercent().mean()),
        number("Tasks delayed", run -> run.tasks().delayed()),
        time("Wait, mean", run -> run.tasks().waitSeconds().mean()),
        time("Wait, p99", run -> percentile(run.tasks(), 99)));
  }

  /** The largest class comes first. */
  List<ClassWaits> classes() {
    return report.runs().getFirst().classes().entrySet().stream()
        .sorted(Comparator.comparingInt(each -> -each.getValue().count()))
        .map(each -> ofClass(each.getKey(), each.getValue().count()))
        .toList();
  }

  List<Breakdown> breakdowns() {
    return Stream.concat(byScheduler().stream(), byShare().stream()).toList();
  }

  /** The shares with the most tasks come first. */
  private List<Breakdown> byShare() {
    List<String> columns =
        List.of(
            "share",
            "tasks",
            "left waiting",
            "mean wait",
            "p99 wait",
            "slowdown",
            "preempted",
            "run time lost");
    return report.runs().stream()
        .filter(run -> run.shares().size() > 1)
        .map(run ->
            new Breakdown(
                run.name(),
                columns,
                run.shares().entrySet().stream()
                    .sorted(Comparator.comparingInt(each -> -each.getValue().count()))
                    .limit(extent.choose(Integer.MAX_VALUE, SHARES_MAX))
                    .map(each -> row(each.getKey(), each.getValue()))
                    .toList()))
        .toList();
  }

  private static List<String> row(String share, Report.Tasks tasks) {
    return List.of(
        share,
        count(tasks.count()),
        count(tasks.leftWaiting()),
        Unit.SECONDS.text(tasks.waitSeconds().mean()),
        Unit.SECONDS.text(percentile(tasks, 99)),
        Unit.DECIMAL.text(tasks.meanSlowdown()),
        count(tasks.preemptions()),
        Unit.SECONDS.text(tasks.lostSeconds()));
  }

  private List<Breakdown> byScheduler() {
    List<String> columns =
        List.of(
            "scheduler",
            "tasks",
            "left waiting",
            "mean wait",
            "p99 wait",
            "conflicts",
            "preempted");
    return report.runs().stream()
        .filter(run -> run.schedulers().size() > 1)
        .map(run ->
            new Breakdown(
                run.name(),
                columns,
                run.schedulers().entrySet().stream().map(Comparison::row).toList()))
        .toList();
  }

  private static List<String> row(Map.Entry<String, Report.OfScheduler> scheduler) {
    Report.Tasks tasks = scheduler.getValue().tasks();
    return List.of(
        scheduler.getKey(),
        count(tasks.count()),
        count(tasks.leftWaiting()),
        Unit.SECONDS.text(tasks.waitSeconds().mean()),
        Unit.SECONDS.text(percentile(tasks, 99)),
        count(scheduler.getValue().conflicts()),
        count(tasks.preemptions()));
  }

  private Section allocation() {
    List<Line> lines = new ArrayList<>();
    if (report.gpus() > 0) {
      lines.addAll(resource("GPU", Report.Run::gpuPercent));
    }
    lines.addAll(resource("CPU", Report.Run::cpuPercent));
    lines.addAll(resource("memory", Report.Run::memoryPercent));
    lines.add(
        line(
            "instances in use, mean",
            Unit.DECIMAL,
            Better.NEITHER,
            run -> run.instancesInUse().mean()));
    return new Section("Allocation", lines);
  }

  private List<Line> resource(String name, Function<Report.Run, Report.Level> level) {
    return List.of(
        line(name + ", mean", Unit.PERCENT, Better.HIGHER, run -> level.apply(run).mean()),
        line(name + ", peak", Unit.PERCENT, Better.HIGHER, run -> level.apply(run).peak()));
  }

  private Section waits() {
    return new Section(
        "Waits",
        List.of(
            number("tasks delayed", run -> run.tasks().delayed()),
            number("tasks left waiting", run -> run.tasks().leftWaiting()),
            time("mean", run -> run.tasks().waitSeconds().mean()),
            time("median", run -> percentile(run.tasks(), 50)),
            time("p99", run -> percentile(run.tasks(), 99)),
            time("longest", run -> percentile(run.tasks(), 100)),
            line("slowdown, mean", Unit.DECIMAL, Better.LOWER, run -> run.tasks().meanSlowdown())));
  }

  private Section completion() {
    return new Section(
        "Completion times",
        List.of(
            line(
                "tasks completed",
                Unit.COUNT,
                Better.HIGHER,
                run -> (double) run.tasks().completed()),
            completion("mean", Report.Times::mean),
            completion("median", times -> times.percentiles().get(50)),
            completion("p99", times -> times.percentiles().get(99))));
  }

  /** No run counts as the best if they have completed different numbers of tasks. */
  private Line completion(String label, ToDoubleFunction<Report.Times> figure) {
    List<Report.Tasks> all = report.runs().stream().map(Report.Run::tasks).toList();
    List<Cell> cells = new ArrayList<>();
    for (Report.Tasks tasks : all) {
      double value = figure.applyAsDouble(tasks.completionSeconds());
      cells.add(new Cell(value, tasks.completed() == 0 ? "-" : Unit.SECONDS.text(value)));
    }
    boolean isFair = all.stream().map(Report.Tasks::completed).distinct().count() == 1;
    return new Line(label, isFair ? Better.LOWER : Better.NEITHER, cells);
  }

  private Section contention() {
    return new Section(
        "Contention",
        List.of(
            number("conflicts", Report.Run::conflicts),
            number("preemptions", run -> run.tasks().preemptions()),
            time("run time lost", Report.Run::lostSeconds)));
  }

  private ClassWaits ofClass(String name, int size) {
    Function<Report.Run, Report.Tasks> tasks =
        run -> Objects.requireNonNull(run.classes().get(name));
    return new ClassWaits(
        name,
        counted(size, "task"),
        List.of(
            time("mean", run -> tasks.apply(run).waitSeconds().mean()),
            time("p99", run -> percentile(tasks.apply(run), 99))));
  }

  private Line number(String label, ToLongFunction<Report.Run> figure) {
    return line(label, Unit.COUNT, Better.LOWER, run -> (double) figure.applyAsLong(run));
  }

  private Line time(String label, ToDoubleFunction<Report.Run> figure) {
    return line(label, Unit.SECONDS, Better.LOWER, figure);
  }

  private Line line(String label, Unit unit, Better better, ToDoubleFunction<Report.Run> figure) {
    return new Line(
        label,
        better,
        report.runs().stream()
            .mapToDouble(figure)
            .mapToObj(value -> new Cell(value, unit.text(value)))
            .toList());
  }

  private static double percentile(Report.Tasks tasks, int rank) {
    return tasks.waitSeconds().percentiles().get(rank);
  }

  private static String count(long number) {
    return Unit.COUNT.text((double) number);
  }

  private static String counted(long number, String noun) {
    return count(number) + " " + noun + (number == 1 ? "" : "s");
  }
}
