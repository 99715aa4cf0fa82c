package dev.ordinal.experiment.packing;

import de.siegmar.fastcsv.writer.CsvWriter;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.WorkloadReader;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ordinal experiment packing}: how much GPU capacity least-fragmented allocates. */
@Command(
    name = "packing",
    description =
        "Measures the GPU capacity that the strategy least-fragmented allocates. Tasks arrive in"
            + " random order, some repeatedly, until they ask for --load; none ends.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:measured", "2:wrong arguments"})
public final class PackingVerb extends Verb {
  private static final Rules RULES =
      new Rules("", List.of(), false, List.of(new Strategy.LeastFragmented()));

  @Option(names = "--nodes", paramLabel = "FILE", required = true, description = "Nodes as CSV.")
  private @Nullable Path nodes;

  @Option(
      names = "--pods",
      paramLabel = "FILE",
      required = true,
      arity = "1..*",
      description = "Lists of tasks as CSV; each is measured by itself.")
  private List<Path> pods = List.of();

  @Within(min = 1, max = 1_000)
  @Option(
      names = "--load",
      paramLabel = "PERCENT",
      description = "The GPU capacity that tasks ask for; default is ${DEFAULT-VALUE}.")
  private int load = 130;

  @Within(min = 1, max = 1_000)
  @Option(
      names = "--shuffles",
      paramLabel = "N",
      description = "Runs for each list; default is ${DEFAULT-VALUE}.")
  private int shuffles = 10;

  @Within(min = 1, max = 64)
  @Option(
      names = "--schedulers",
      paramLabel = "N",
      description = "Schedulers that plan on the same state; default is ${DEFAULT-VALUE}.")
  private int schedulers = 1;

  @Within(min = 1, max = 1_000)
  @Option(
      names = "--batch",
      paramLabel = "N",
      description = "Tasks that each plans before it commits; default is ${DEFAULT-VALUE}.")
  private int batch = 100;

  @Option(
      names = "--placements",
      paramLabel = "FOLDER",
      description = "Writes each run's placements there, as SHUFFLE-LIST.")
  private @Nullable Path placements;

  @Override
  public Integer call() throws IOException {
    for (Path list : pods) {
      measure(list, WorkloadReader.read(Objects.requireNonNull(nodes), list));
    }
    return 0;
  }

  private void measure(Path list, PlacementWorkload workload) throws IOException {
    long capacity =
        workload.cluster().nodes().stream().mapToLong(node -> node.shape().gpuMilli()).sum();
    if (capacity == 0 || workload.tasks().stream().allMatch(task -> task.request().gpus() == 0)) {
      throw usage("both %s and %s must have GPUs".formatted(nodes, list));
    }
    DoubleSummaryStatistics percent = new DoubleSummaryStatistics();
    long refused = 0;
    for (int shuffle = 1; shuffle <= shuffles; shuffle++) {
      err().printf("%s: shuffle %d of %d%n", list.getFileName(), shuffle, shuffles);
      RandomGenerator chance = new SplittableRandom(shuffle);
      PackingRun run = new PackingRun(workload.cluster(), RULES, chance);
      run.place(arrivals(workload.tasks(), capacity * load / 100, chance), schedulers, batch);
      long used = run.placed().stream().mapToLong(each -> each.need().gpu().totalMilli()).sum();
      percent.accept(100.0 * used / capacity);
      refused += run.refused();
      if (placements != null) {
        write(run, Files.createDirectories(placements).resolve(shuffle + "-" + list.getFileName()));
      }
    }
    out()
        .printf(
            Locale.ROOT,
            "%s: %.2f %% allocated (%.2f to %.2f), %d refusals a run%n",
            list.getFileName(),
            percent.getAverage(),
            percent.getMin(),
            percent.getMax(),
            refused / shuffles);
  }

  /** Every task once, then random ones again as NAME#NUMBER, until they ask for {@code milli}. */
  private static List<PendingTask> arrivals(
      List<PendingTask> tasks, long milli, RandomGenerator chance) {
    List<PendingTask> order = new ArrayList<>(tasks);
    Collections.shuffle(order, chance);
    int count = 0;
    long asked = 0;
    while (asked < milli) {
      if (count == order.size()) {
        PendingTask again = tasks.get(chance.nextInt(tasks.size()));
        order.add(new PendingTask(again.name() + "#" + count, again.request()));
      }
      asked += order.get(count++).request().gpuTotalMilli();
    }
    return order.subList(0, count);
  }

  private static void write(PackingRun run, Path file) throws IOException {
    try (CsvWriter csv = CsvWriter.builder().build(file)) {
      csv.writeRecord("pod", "node", "gpus");
      for (PackingRun.Placed each : run.placed()) {
        csv.writeRecord(each.task().name(), each.instance().id(), String.join(";", each.gpuIds()));
      }
    }
  }
}
