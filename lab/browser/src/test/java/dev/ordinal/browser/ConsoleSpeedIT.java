package dev.ordinal.browser;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Streams;
import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import dev.ordinal.client.Mirror;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testbed.RunningVerb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the console on a large cluster: pages and interactions in the browser, and the rate of
 * commits without a console and with an open one. It prints a table, and asserts no time.
 */
@Tag("benchmarks")
@Tag("long")
class ConsoleSpeedIT {
  private static final Path REPORT = Path.of("target/console-speed.txt");

  private static final int WARM_UP_ROUNDS = Ordinal.isMeasured() ? 3 : 0;

  private static final int STOPPED_AN_INSTANCE = 5;
  private static final int LOADS = Ordinal.isMeasured() ? 3 : 1;
  private static final int REPEATS = Ordinal.isMeasured() ? 7 : 1;
  private static final int EARLIER_REPLACEMENTS = 200;
  private static final long REPLACEMENT_MILLIS = 200;
  private static final Duration LOAD_WARM_UP = Duration.ofSeconds(Ordinal.isMeasured() ? 60 : 1);
  private static final Duration START_MAX = Duration.ofMinutes(15);
  private static final Duration SETTLING = Duration.ofMillis(500);

  private final int instances = Integer.getInteger("ordinal.instances", 300);
  private final int rounds = Integer.getInteger("ordinal.rounds", 2);
  private final Duration window = Duration.ofSeconds(Integer.getInteger("ordinal.seconds", 1));

  @Test
  void measures(@TempDir Path folder) throws Exception {
    Chromium.assumeInstalled();
    assertThat(rounds).as("-Dordinal.rounds").isGreaterThan(1);
    Files.writeString(REPORT, "");

    Path data = Path.of(System.getProperty("ordinal.data", folder.resolve("data").toString()));
    try (LocalCluster store =
            LocalCluster.start(
                Ordinal.launcher(), LocalCluster.Layout.onFreePorts(data, 3), false);
        LargeCluster cluster = new LargeCluster(store.addresses(), instances);
        ScheduledExecutorService churn = Executors.newSingleThreadScheduledExecutor()) {
      cluster.fill();
      cluster.age(Integer.getInteger("ordinal.stopped", STOPPED_AN_INSTANCE * instances));
      IntStream.range(0, EARLIER_REPLACEMENTS).forEach(_ -> cluster.replaceATask());
      Future<?> replacing =
          churn.scheduleWithFixedDelay(
              cluster::replaceATask, 0, REPLACEMENT_MILLIS, TimeUnit.MILLISECONDS);
      measure(folder, store.addresses(), cluster);
      assertThat(replacing).as("the replacing of tasks").isNotDone();
    }
  }

  private void measure(Path folder, List<String> store, LargeCluster cluster) throws Exception {
    long start = System.nanoTime();
    try (RunningVerb console =
            new RunningVerb(
                folder.resolve("console"),
                "console",
                "--addresses=" + String.join(",", store),
                "--listen=127.0.0.1:0");
        Chromium browser = new Chromium(console.urlAfter("ready at"));
        CommitLoad load = new CommitLoad(store)) {
      browser.open("/");
      awaitPulse(browser, "history != null");
      note("s until a new console has the cluster", (System.nanoTime() - start) / 1e9);
      awaitPulse(browser, "history.growing === false");
      note("s until it has indexed the history", (System.nanoTime() - start) / 1e9);
      note(
          "MiB of that index",
          ((Number) pulse(browser, "history.bytes")).doubleValue() / (1 << 20));
      measurePages(browser, cluster);
      assertThat(browser.errors()).isEmpty();
      measureCommits(load, console, browser);
    }
  }

  private static Object pulse(Chromium browser, String field) {
    return requireNonNull(
        browser.run(
            "return fetch('/api/pulse').then((reply) => reply.json()).then((pulse) => pulse."
                + field
                + ")"));
  }

  private static void awaitPulse(Chromium browser, String condition) {
    await()
        .atMost(START_MAX)
        .pollInterval(Duration.ofSeconds(1))
        .pollInSameThread()
        .until(() -> (Boolean) pulse(browser, condition));
  }

  private void measurePages(Chromium browser, LargeCluster cluster) throws IOException {
    browser.beforeEachPage(Chromium.resource("stopwatch.js"));
    browser.leave();
    browser.open("/");
    String interactions =
        "return stopwatch.interactions(%d, %d, %d)"
            .formatted(REPEATS, cluster.orderAt(1), cluster.orderAt(95));
    // The JVMs compile meanwhile. Each round jumps to other moments, so that none is cached.
    for (int round = 0; round < WARM_UP_ROUNDS; round++) {
      Object _ = browser.run(interactions);
    }
    for (String page : List.of("/", "/cluster", "/services", "/tasks")) {
      List<Double> times = new ArrayList<>();
      for (int i = 0; i < LOADS; i++) {
        browser.leave();
        browser.open(page);
        times.add(((Number) requireNonNull(browser.run("return stopwatch.loaded"))).doubleValue());
      }
      note("ms to load " + page, times);
      browser.photograph(Path.of("target/pictures/large-%s.png".formatted(page.substring(1))));
    }
    for (Object each : (List<?>) requireNonNull(browser.run(interactions))) {
      Map<?, ?> result = (Map<?, ?>) each;
      List<?> times = (List<?>) requireNonNull(result.get("times"));
      note("ms to " + result.get("name"), times.stream().map(Number.class::cast).toList());
    }
  }

  /** The windows alternate, so that a drift of the machine affects both kinds alike. */
  private void measureCommits(CommitLoad load, RunningVerb console, Chromium browser)
      throws Exception {
    browser.open("/cluster", "Instances");
    double _ = load.rate(LOAD_WARM_UP);
    List<Double> open = new ArrayList<>();
    List<Double> paused = new ArrayList<>();
    List<ProcessHandle> viewer =
        Stream.concat(Stream.of(console.handle()), browser.processes()).toList();
    Duration busy = Duration.ZERO;
    for (int i = 0; i < 2 * rounds; i++) {
      // Open, paused, paused, open, and so on.
      if ((i + 1) % 4 < 2) {
        // The store also serves the subscription of a paused console, so this one stands for it.
        try (Mirror _ = load.followNothing()) {
          double _ = load.rate(SETTLING);
          Duration before = processorTime(viewer);
          open.add(load.rate(window));
          busy = busy.plus(processorTime(viewer).minus(before));
        }
      } else {
        try {
          signal("-STOP", viewer);
          paused.add(load.rate(window));
        } finally {
          signal("-CONT", viewer);
        }
      }
    }
    note("commits a second, Cluster page open", open);
    note("commits a second, console and browser paused", paused);
    note("cost in percent, by the means", 100 - 100 * Stats.meanOf(open) / Stats.meanOf(paused));
    Stats differences =
        Stats.of(Streams.zip(paused.stream(), open.stream(), (a, b) -> a - b).toList());
    note(
        "its standard error",
        100 * differences.sampleStandardDeviation() / Math.sqrt(rounds) / Stats.meanOf(paused));
    note(
        "percent of a core, console and browser",
        100.0 * busy.toMillis() / (rounds * window.toMillis()));
  }

  private static Duration processorTime(List<ProcessHandle> processes) {
    return processes.stream()
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  private static void signal(String signal, List<ProcessHandle> processes) throws Exception {
    List<String> command = new ArrayList<>(List.of("kill", signal));
    processes.stream()
        .filter(ProcessHandle::isAlive)
        .forEach(process -> command.add(Long.toString(process.pid())));
    assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
  }

  private static void note(String name, List<? extends Number> values) throws IOException {
    String each =
        values.stream().map(value -> "" + value.intValue()).collect(Collectors.joining(" "));
    write("%-48s %9.1f   (%s)%n".formatted(name, Quantiles.median().compute(values), each));
  }

  private static void note(String name, double value) throws IOException {
    write("%-48s %9.1f%n".formatted(name, value));
  }

  private static void write(String line) throws IOException {
    Files.writeString(REPORT, line, StandardOpenOption.APPEND);
  }
}
