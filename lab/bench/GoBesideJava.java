import dev.ordinal.bench.load.CompetingPlacements;
import dev.ordinal.bench.load.Tuning;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.WorkloadReader;
import module java.base;

/**
 * Runs the schedulers of the row pools-16 and those of the Go example in alternating windows, on
 * the store of ORDINAL_ADDRESSES. client/go/measure starts it.
 */
record GoBesideJava(String goProgram, Path nodes, Path pods, List<String> addresses) {
  private static final Tuning SCHEDULERS = new Tuning(16, 128);
  private static final Pattern GO_RATE = Pattern.compile("(\\d+) placements a second");

  /** Takes the Go program, the files of nodes and pods, the pairs, and two times in seconds. */
  static void main(String[] arguments) throws IOException, InterruptedException {
    List<String> addresses = List.of(System.getenv("ORDINAL_ADDRESSES").split(","));
    var run =
        new GoBesideJava(arguments[0], Path.of(arguments[1]), Path.of(arguments[2]), addresses);
    int pairs = Integer.parseInt(arguments[3]);
    Duration warmUp = Duration.ofSeconds(Long.parseLong(arguments[4]));
    Duration window = Duration.ofSeconds(Long.parseLong(arguments[5]));
    run.inGo(warmUp);
    run.inJava(warmUp);
    double[] ratios = new double[pairs];
    for (int pair = 0; pair < pairs; pair++) {
      double go = run.inGo(window);
      double java = run.inJava(window);
      ratios[pair] = go / java;
      IO.println("placements a second: Go %.0f, Java %.0f".formatted(go, java));
    }
    Arrays.sort(ratios);
    double median = (ratios[(pairs - 1) / 2] + ratios[pairs / 2]) / 2;
    IO.println(
        "Go relative to Java: median %.2f, from %.2f to %.2f"
            .formatted(median, ratios[0], ratios[pairs - 1]));
  }

  private double inGo(Duration time) throws IOException, InterruptedException {
    dropHistory();
    Process go =
        new ProcessBuilder(
                goProgram,
                "-nodes=" + nodes,
                "-pods=" + pods,
                "-schedulers=" + SCHEDULERS.connections(),
                "-batch=" + SCHEDULERS.batch(),
                "-for=" + time.toSeconds() + "s")
            .redirectErrorStream(true)
            .start();
    String said = go.inputReader().readAllAsString();
    Matcher rate = GO_RATE.matcher(said);
    if (go.waitFor() != 0 || !rate.find()) {
      throw new IllegalStateException("the schedulers in Go have failed: " + said);
    }
    return Double.parseDouble(rate.group(1));
  }

  private double inJava(Duration time) throws IOException, InterruptedException {
    dropHistory();
    ClusterTrace trace =
        ClusterTrace.of(
            new PlacementWorkload(
                WorkloadReader.readNodes(nodes), WorkloadReader.readTasks(pods, (task, _) -> task)));
    var load =
        new CompetingPlacements(
            () -> OrdinalSystem.scheduler(connect(), BenchRow.POOLS_16, trace),
            new Scenario(trace, false),
            SCHEDULERS);
    double rate;
    try {
      load.take();
      long began = System.nanoTime();
      load.runFor(time);
      rate = load.take().operations() * 1e9 / (System.nanoTime() - began);
    } finally {
      load.stop();
    }
    if (!load.failures().isEmpty()) {
      throw new IllegalStateException("the schedulers in Java have failed: " + load.failures());
    }
    return rate;
  }

  /** So each window pays for removing the history of one other window. */
  private void dropHistory() {
    try (OrdinalClient client = connect()) {
      OrdinalSystem.markHistory(client).run();
    }
  }

  private OrdinalClient connect() {
    return OrdinalClient.builder(addresses).name("bench-scheduler").build();
  }
}
