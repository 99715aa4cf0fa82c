package dev.ordinal.browser;

import dev.ordinal.agent.SimulatedFleet;
import dev.ordinal.agent.runtime.ContainerLifetime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Photographs a busy cluster. Every page goes to {@code target/pictures}, in the light, in the dark
 * and on a phone. With {@code -Dordinal.pictures}, those of the manual go to {@code docs/images}.
 */
@Tag("benchmarks")
@Tag("long")
class ConsolePicturesIT {
  private static final int SIMULATED = 237;
  private static final List<String> TYPES =
      List.of("m7g.medium", "c7g.medium", "m7g.medium", "r7g.medium");
  private static final String ANYWHERE = "attribute:ecs.instance-type != t3.large";
  private static final Set<String> IN_MANUAL =
      Set.of("overview", "service", "schedulers", "difference");
  private static final Path ALL = Path.of("target/pictures");
  private static final String REQUESTS =
      "n=0; while true; do n=$((n+1)); echo \"GET /cart/$((n*37%900+100)) 200 $((n*13%40+3))"
          + " ms\"; sleep 2; done";

  @Test
  void photographs(@TempDir Path folder) throws Exception {
    Chromium.assumeInstalled();
    try (RunningCloud cloud = new RunningCloud(folder);
        SimulatedFleet fleet =
            new SimulatedFleet("default", List.of(cloud.manager()), ContainerLifetime.ENDLESS);
        Chromium browser = new Chromium(cloud.console());
        Rivals rivals =
            new Rivals(cloud.client().addresses(), List.of("ci-runners", "spark", "previews"))) {
      browser.open("/", "Overview");
      Ecs ecs = cloud.ecs();
      for (int i = 0; i < SIMULATED; i++) {
        fleet.add(TYPES.get(i % TYPES.size()), "us-east-1" + "abc".charAt(i % 3));
      }
      ecs.awaitInstances(SIMULATED + 3);
      fill(cloud);
      ecs.awaitCount("runningTasksCount", 300);
      long earlier = cloud.client().snapshot().order().value();
      rivals.race("worker", 30);
      var _ = ecs.call("UpdateService", Map.of("service", "search", "desiredCount", 60));
      cloud.submitJob("nightly-report", "worker", 12);
      photographAll(cloud, browser, earlier);
    }
  }

  private static void fill(RunningCloud cloud) throws InterruptedException {
    Ecs ecs = cloud.ecs();
    ecs.define("checkout", 256, 256, REQUESTS);
    ecs.define("storefront", 128, 96, "serve");
    ecs.define("search", 256, 400, "serve");
    ecs.define("catalog", 192, 160, "serve");
    ecs.define("worker", 480, 300, "work");
    ecs.define("mailer", 64, 64, "echo 'cannot reach the mail server' >&2; exit 3");
    ecs.serve("checkout", 4, RunningCloud.REAL);
    ecs.serve("storefront", 170, ANYWHERE);
    ecs.serve("search", 45, ANYWHERE);
    ecs.serve("catalog", 90, ANYWHERE);
    ecs.serve("mailer", 1, RunningCloud.REAL);
  }

  private static void photographAll(RunningCloud cloud, Chromium browser, long earlier)
      throws Exception {
    photograph(browser, "schedulers", "/schedulers", "Who beat whom", " beat ");
    browser.open("/cluster", "Instances");
    browser.clickFirst("canvas");
    Chromium.WAIT.until(() -> browser.page().contains("instance="));
    photograph(browser, "cluster", browser.page(), "attributes");
    photograph(browser, "fit", "/cluster?fit=worker&by=type", "worker fits on");
    photograph(browser, "cards", "/cluster?text=a1", "Instances");
    photograph(browser, "difference", "/services?since=" + earlier, "changed");
    photograph(browser, "tasks", "/tasks", "Running");
    browser.open("/tasks?state=FAILED", "service:mailer");
    browser.clickFirst("tbody a");
    photograph(browser, "task", browser.page(), "cannot reach the mail server");
    photograph(browser, "jobs", "/jobs", "nightly-report");
    photograph(browser, "data", "/data?prefix=ecs/counts/default/", "running");
    photograph(browser, "key", "/key?name=ecs/services/default/search", "History");
    photograph(browser, "leases", "/leases", "Ends in");
    photograph(browser, "journal", "/journal", "Order ID");
    photograph(browser, "overview", "/", "Commit latency");
    cloud.ecs().define("checkout", 256, 256, REQUESTS);
    var _ =
        cloud
            .ecs()
            .call("UpdateService", Map.of("service", "checkout", "taskDefinition", "checkout"));
    photograph(
        browser, "service", "/service?name=checkout", "checkout:2", "4 of 4 running", "GET /cart");
  }

  private static void photograph(Chromium browser, String name, String page, String... texts)
      throws IOException {
    browser.open(page, texts);
    browser.photograph(ALL.resolve(name + ".png"));
    if (IN_MANUAL.contains(name) && System.getProperty("ordinal.pictures") != null) {
      browser.photograph(Path.of("../../docs/images/console-%s.png".formatted(name)));
    }
    for (Chromium.Device device : Chromium.Device.values()) {
      browser.use(device, "dark");
      browser.run(
          "return new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))");
      browser.photograph(
          ALL.resolve("%s-dark-%s.png".formatted(name, device.name().toLowerCase(Locale.ROOT))));
    }
    browser.use(Chromium.Device.DESKTOP, "light");
  }
}
