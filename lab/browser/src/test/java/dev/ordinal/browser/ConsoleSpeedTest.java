package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.local.Launcher;
import dev.ordinal.local.LocalCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Measures the console on a large cluster: pages and interactions in the browser, and the rate of
 * commits without a console and with an open one. It prints a table, and asserts no time.
 */
@Tag("long")
@Tag("speed")
@EnabledIfSystemProperty(
    named = "ordinal.instances",
    matches = "\\d+",
    disabledReason = "it takes minutes: give -Dordinal.instances=10000")
class ConsoleSpeedTest {
  private static final int TASKS_AN_INSTANCE = 10;
  private static final int JOINING_AT_ONCE = 500;
  private static final int CALLERS = 16;

  private final int instances = Integer.getInteger("ordinal.instances", 0);
  private final Duration round = Duration.ofSeconds(Integer.getInteger("ordinal.seconds", 20));
  private final List<String> report = new ArrayList<>();

  @Test
  void measures(@TempDir Path folder) throws Exception {
    Chromium.assumeInstalled();
    Launcher launcher = OrdinalProcess.launcher(folder, "-Xmx2g -XX:+UseG1GC");
    try (LocalCluster store =
            LocalCluster.start(
                launcher, LocalCluster.Layout.onFreePorts(folder.resolve("data"), 3), true);
        OrdinalProcess manager =
            new OrdinalProcess(
                launcher,
                folder.resolve("manager"),
                "manager",
                addresses(store),
                "--listen=127.0.0.1:0",
                "--instances-max=" + instances);
        HttpClient http = HttpClient.newHttpClient()) {
      URI endpoint = URI.create(manager.urlAfter("ready at"));
      try (SimulatedFleet fleet =
              new SimulatedFleet("default", List.of(endpoint), ContainerLifetime.ENDLESS);
          CommitLoad load = new CommitLoad(store.addresses(), new Ecs(http, endpoint))) {
        fill(new Ecs(http, endpoint), fleet);
        compare(load, launcher, folder, store);
      }
    } finally {
      Files.write(Path.of("target/console-speed.txt"), report);
    }
  }

  private void compare(CommitLoad load, Launcher launcher, Path folder, LocalCluster store)
      throws Exception {
    double _ = load.rate(round); // warms up
    double before = load.rate(round);
    double open;
    try (OrdinalProcess console =
            new OrdinalProcess(
                launcher,
                folder.resolve("console"),
                "console",
                addresses(store),
                "--listen=127.0.0.1:0");
        Chromium browser = new Chromium(console.urlAfter("ready at"))) {
      measurePages(browser);
      browser.open("/cluster", "Instances");
      double _ = load.rate(round); // warms up
      open = load.rate(round);
    }
    double after = load.rate(round);
    note("commits a second without a console, before", before);
    note("commits a second with the Cluster page open", open);
    note("commits a second without a console, after", after);
    note("cost in percent", 100 - 200 * open / (before + after));
  }

  private static String addresses(LocalCluster store) {
    return "--addresses=" + String.join(",", store.addresses());
  }

  private void fill(Ecs ecs, SimulatedFleet fleet) throws Exception {
    var _ = ecs.call("CreateCluster", Map.of());
    ecs.define("app", 64, 48, "serve");
    while (fleet.size() < instances) {
      for (int i = Math.min(JOINING_AT_ONCE, instances - fleet.size()); i > 0; i--) {
        fleet.add("type-" + fleet.size() % 4, "zone-" + fleet.size() % 3);
      }
      ecs.awaitInstances(fleet.size());
    }
    try (ExecutorService callers = Executors.newFixedThreadPool(CALLERS)) {
      List<Future<JsonNode>> calls =
          IntStream.range(0, instances)
              .mapToObj(i -> callers.submit(() -> start(ecs, fleet, i)))
              .toList();
      for (Future<JsonNode> call : calls) {
        assertThat(call.get().path("failures")).isEmpty();
      }
    }
    ecs.awaitCount("runningTasksCount", instances * TASKS_AN_INSTANCE);
  }

  /** Names the instances, because placement would look at all of them for each call. */
  private JsonNode start(Ecs ecs, SimulatedFleet fleet, int call) throws InterruptedException {
    List<String> places =
        IntStream.range(0, TASKS_AN_INSTANCE)
            .mapToObj(i -> fleet.instance((call * TASKS_AN_INSTANCE + i) % instances))
            .toList();
    return ecs.call(
        "StartTask",
        Map.of(
            "taskDefinition", "app", "containerInstances", places, "group", "group-" + call % 200));
  }

  private void measurePages(Chromium browser) {
    browser.open("/", "CPU reserved");
    browser.beforeEachPage(Chromium.resource("stopwatch.js"));
    for (String page : List.of("/", "/cluster", "/tasks")) {
      browser.leave();
      browser.open(page);
      note(
          "ms to load " + page,
          ((Number) Objects.requireNonNull(browser.run("return stopwatch.loaded"))).doubleValue());
    }
    Map<?, ?> medians =
        (Map<?, ?>) Objects.requireNonNull(browser.run("return stopwatch.interactions()"));
    new TreeMap<>(medians)
        .forEach((name, millis) -> note("ms to " + name, ((Number) millis).doubleValue()));
    assertThat(browser.errors()).isEmpty();
  }

  private void note(String name, double value) {
    report.add("%-48s %9.1f".formatted(name, value));
  }
}
