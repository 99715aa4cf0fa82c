import dev.ordinal.bench.load.Lanes;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Resources;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.client.*;
import dev.ordinal.local.LocalCluster;
import module java.base;

/**
 * Packs a small and a large cluster from each language, in alternating windows. pack.py and pack.go
 * make the same calls as {@link Caller}.
 */
record Packing(OrdinalClient client, List<String> addresses, Map<String, List<String>> programs) {
  private static final int CALLERS = 256;
  private static final List<Resources> NODES = ClusterTrace.builtIn().nodes();
  private static final Map<String, Integer> MACHINES =
      Map.of("small/", NODES.size(), "large/", 10 * NODES.size());
  private static final List<String> LANGUAGES = List.of("Java", "Python", "Go");
  private static final KeyRange TASKS = KeyRange.prefix("task/");
  private static final Value ROW = Value.of(new byte[256]);
  private static final List<Amounts> SIZES =
      IntStream.rangeClosed(1, 8).mapToObj(cores -> size(1_000L * cores, 4_096L * cores)).toList();

  /** Takes a folder, the windows, two times in seconds, the Go program, and Python with its own. */
  static void main(String[] arguments) throws Exception {
    try (LocalCluster cluster = Replicas.start(arguments[0]);
        OrdinalClient client = Replicas.connect(cluster)) {
      IO.println("ordinal " + OrdinalSystem.versionOf(cluster));
      var programs =
          Map.of("Go", List.of(arguments[4]), "Python", List.of(arguments[5], arguments[6]));
      var packing = new Packing(client, cluster.addresses(), programs);
      MACHINES.forEach(packing::createMachines);
      int seconds = Integer.parseInt(arguments[2]);
      for (int left = Integer.parseInt(arguments[3]); left > 0; left -= 2 * seconds) {
        packing.window("Java", "small/", seconds);
        packing.window("Java", "large/", seconds);
      }
      packing.measure(Integer.parseInt(arguments[1]), seconds);
    }
  }

  private static Amounts size(long cpu, long memory) {
    return Amounts.of(Map.of("cpu", cpu, "memory", memory));
  }

  /** Between half and all of each machine's CPU is taken, and so is its memory, independently. */
  private void createMachines(String prefix, int count) {
    Random random = new Random(1);
    LongUnaryOperator taken = capacity -> random.nextLong(capacity / 2, capacity + 1);
    Replicas.create(
        client,
        count,
        (transaction, number) -> {
          Resources node = NODES.get(number % NODES.size());
          Key machine = Key.of(prefix + number);
          Amounts used =
              size(taken.applyAsLong(node.cpuMilli()), taken.applyAsLong(node.memoryMib()));
          transaction
              .createPool(machine, size(node.cpuMilli(), node.memoryMib()))
              .allocate(Key.of("resident/" + prefix + number), ROW, Demand.of(used, machine));
        });
  }

  private void measure(int windows, int seconds) throws Exception {
    Map<String, List<double[]>> pairs = new HashMap<>();
    for (int window = 1; window <= windows; window++) {
      for (String language : LANGUAGES) {
        double small = window(language, "small/", seconds);
        double large = window(language, "large/", seconds);
        pairs.computeIfAbsent(language, _ -> new ArrayList<>()).add(new double[] {small, large});
        System.err.printf(
            "%s, %d of %d: %,.0f/s and %,.0f/s%n", language, window, windows, small, large);
      }
    }
    String layout = "%-8s  %26s  %26s  %s";
    IO.println("placements a second with %d calls under way: median (range)".formatted(CALLERS));
    IO.println(layout.formatted("LANGUAGE", machines("small/"), machines("large/"), "RATIO"));
    for (String language : LANGUAGES) {
      List<double[]> rates = pairs.get(language);
      IO.println(
          layout.formatted(
              language,
              spread("%,.0f", rates, pair -> pair[0]),
              spread("%,.0f", rates, pair -> pair[1]),
              spread("%.2f", rates, pair -> pair[1] / pair[0])));
    }
  }

  private static String machines(String prefix) {
    return "%,d MACHINES".formatted(MACHINES.get(prefix));
  }

  private static String spread(
      String format, List<double[]> pairs, ToDoubleFunction<double[]> figure) {
    double[] all = pairs.stream().mapToDouble(figure).sorted().toArray();
    double median = (all[(all.length - 1) / 2] + all[all.length / 2]) / 2;
    return "# (# to #)".replace("#", format).formatted(median, all[0], all[all.length - 1]);
  }

  /** Returns the placements a second. Each window pays for dropping the history of the last one. */
  private double window(String language, String prefix, int seconds) throws Exception {
    OrdinalSystem.markHistory(client).run();
    List<String> program = programs.get(language);
    double rate = program == null ? inJava(prefix, seconds) : inProgram(program, prefix, seconds);
    long left = client.snapshot().scan(TASKS).count();
    if (left != CALLERS) {
      throw new IllegalStateException(
          "%d callers in %s have left %d tasks".formatted(CALLERS, language, left));
    }
    client.commit(Transaction.blind().deleteRange(TASKS).build()).orThrow();
    return rate;
  }

  private double inProgram(List<String> program, String prefix, int seconds) throws Exception {
    var builder = new ProcessBuilder(new ArrayList<>(program));
    builder.command().addAll(List.of(prefix, Integer.toString(seconds)));
    builder.environment().put("ORDINAL_ADDRESSES", String.join(",", addresses));
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    String rate = process.inputReader().readAllAsString();
    if (process.waitFor() != 0) {
      throw new IllegalStateException(program + " has failed");
    }
    return Double.parseDouble(rate);
  }

  /** Each caller's first call is not measured, because it waits for the stream. */
  private double inJava(String prefix, int seconds) throws InterruptedException {
    try (Placer placer = client.placer(List.of(Key.of(prefix)))) {
      AtomicLong numbers = new AtomicLong();
      List<Caller> callers =
          Stream.generate(() -> new Caller(placer, numbers)).limit(CALLERS).toList();
      callers.stream().map(Caller::next).toList().forEach(CompletableFuture::join);
      long began = System.nanoTime();
      Lanes lanes = Lanes.start(callers);
      Thread.sleep(Duration.ofSeconds(seconds));
      lanes.stop();
      if (!lanes.failures().isEmpty()) {
        throw new IllegalStateException("the calls in Java have failed: " + lanes.failures());
      }
      return (numbers.get() - CALLERS) * 1e9 / (System.nanoTime() - began);
    }
  }

  /** Each call places a task of 1 to 8 cores, and ends the caller's previous task. */
  private static final class Caller implements Lanes.Lane {
    private final Placer placer;
    private final AtomicLong numbers;
    private Key previous;

    Caller(Placer placer, AtomicLong numbers) {
      this.placer = placer;
      this.numbers = numbers;
    }

    @Override
    public CompletableFuture<?> next() {
      long number = numbers.getAndIncrement();
      PlacementRequest task =
          PlacementRequest.of(Key.of("task/" + number), ROW, SIZES.get((int) (number % 8)))
              .strategy(Strategy.pack("cpu"));
      if (previous != null) {
        task = task.writing(Operation.delete(previous));
      }
      previous = task.key();
      return placer
          .place(task)
          .thenAccept(result -> {
            if (!result.isPlaced()) {
              throw new IllegalStateException(result.toString());
            }
          });
    }
  }
}
