package dev.ordinal.browser;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.local.Leaders;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.catalog.MachinePoolRows;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** A person walks every page of a real {@code cloud up}, while tasks fail and the leader dies. */
@Tag("browser")
class ConsoleWalkIT {
  private static final String MARKUP = "<script>alert(1)</script><img src=x>";
  private static final String TALK = "while true; do echo '" + MARKUP + " served'; sleep 1; done";

  @TempDir static Path folder;
  private static RunningCloud cloud;
  private static Chromium browser;

  @BeforeAll
  static void start() throws Exception {
    Chromium.assumeInstalled();
    cloud = new RunningCloud(folder);
    Ecs ecs = cloud.ecs();
    ecs.define("web", 256, 128, TALK);
    ecs.define("crash", 64, 32, "echo 'no database' >&2; exit 3");
    ecs.define("report", 64, 32, "echo finished");
    ecs.define("huge", 64, 100_000, "true");
    ecs.serve("web", 2, RunningCloud.REAL);
    ecs.serve("crash", 1, RunningCloud.REAL);
    cloud.submitJob("nightly", "report", 2);
    browser = new Chromium(cloud.console());
  }

  @AfterAll
  static void stop() {
    try (RunningCloud _ = cloud;
        Chromium _ = browser) {
      // Either is null if it did not start.
    }
  }

  @AfterEach
  void theBrowserReportedNoError() {
    assertThat(browser.errors()).isEmpty();
  }

  /** Checks what a person sees, as it is in the light on a desktop and in the dark on a phone. */
  private static void check(String... texts) {
    browser.check(texts);
    assertThat(browser.text()).doesNotContain("hunter2");
  }

  @Test
  void theOverviewTellsOfAKilledLeaderAndOfItsReturn() throws Exception {
    browser.open("/");
    check("3 of 3 up", "Commit latency", "Last backup");
    int leader = Leaders.await(cloud.client(), Chromium.PATIENCE);

    killUntilShown(
        leader, "Replica %d at".formatted(leader), "does not answer", "2 of 3 up", " leads");
    browser.click("Cluster");
    killUntilShown(leader, "No answer from 1 replica", "The store still commits");

    browser.open("/", "3 of 3 up", " leads");
  }

  /** Kills the replica again whenever it is restarted. */
  private static void killUntilShown(int node, String... texts) {
    Chromium.WAIT.untilAsserted(() -> {
      cloud.replica(node).ifPresent(ProcessHandle::destroyForcibly);
      assertThat(browser.text()).contains(texts);
    });
  }

  @Test
  void theClusterShowsTheMachinesAndDecisionsOfAPool() {
    Moment now = new Moment(System.currentTimeMillis());
    MachinePool pool =
        new MachinePool(
            "spot",
            "default",
            0,
            3,
            new MachinePool.Size(1_024, 512, 0, true, new TreeMap<>()),
            600,
            300);
    PoolMachine machine = PoolMachine.booting(pool, 1, now);
    cloud
        .clusters()
        .update(draft -> {
          draft.put(
              MachinePoolRows.POOLS,
              "spot",
              PoolState.of(pool, Optional.empty()).telling(List.of(MARKUP), now));
          draft.put(MachinePoolRows.MACHINES, machine.name(), machine);
        });

    browser.open("/cluster");
    check("Pool spot", "has 1 machine", "No server scales", machine.name(), "booting", MARKUP);

    cloud.clusters().update(draft -> draft.delete(MachinePoolRows.POOLS, "spot"));
  }

  @Test
  void aFailingServiceShowsItsCauseItsExitCodeAndItsOutput() {
    browser.open("/services");
    check("web", "crash", "Crashing");
    browser.click("crash");
    check("Deployments", "Events", "Failed", "code 3");
    browser.open("/tasks?state=FAILED");
    check("service:crash");
    browser.clickFirst("tbody a");
    check("Failed", "Exit code", "no database");
  }

  @Test
  void scalingAsksFirstAndThePastStaysAsItWas() {
    browser.open("/service?name=web", "2 of 2 running", MARKUP + " served");
    long before = cloud.client().snapshot().order().value();
    browser.click("Scale…");
    browser.type("dialog input", "-1");
    browser.see("Enter a whole number");
    assertThat(browser.run("return document.querySelector('dialog .primary').disabled"))
        .isEqualTo(true);
    browser.type("dialog input", "3");
    check("The desired count changes from 2 to 3.", "starts 1 task of web:1");
    browser.click("Scale to 3");
    browser.see("3 of 3 running");

    browser.open("/services?since=" + before);
    check("desired 23");
    browser.type("[type=search]", "nothing");
    browser.see("No service differs", "Clear the search, or move");
    browser.open("/service?name=web&at=" + before, "2 of 2 running");
    assertThat(browser.text()).doesNotContain("Scale…");
    Chromium.WAIT.until(
        () -> browser.run("return document.querySelector('[type=range]').max > " + before),
        Boolean.TRUE::equals);
    browser.press("input[type=range]", Keys.END);
    browser.see("3 of 3 running", "Scale…");
  }

  @Test
  void anInstanceTellsWhyADefinitionDoesNotFitAndDrainsOnRequest() {
    browser.open("/cluster?fit=huge", "huge fits on 0 of 3 instances");
    browser.press("a.instance", Keys.ENTER);
    check("huge does not fit here", "Too little memory is free", "attributes");
    browser.click("Drain…");
    browser.see("The instance gets no new tasks.");
    browser.click("Drain instance");
    browser.see("1 draining");
    browser.click("Activate…");
    browser.click("Activate instance");
    browser.see("All active");
  }

  @Test
  void aTaskShowsItsNameAsTextAndStopsOnRequest() throws Exception {
    String arn =
        cloud
            .ecs()
            .call("RunTask", Map.of("taskDefinition", "web", "group", MARKUP))
            .at("/tasks/0/taskArn")
            .asString();
    browser.open("/tasks?state=RUNNING&text=script", MARKUP);
    browser.clickFirst("tbody a");
    browser.see(
        "Task " + arn.substring(arn.lastIndexOf('/') + 1).substring(0, 8), "Running", MARKUP);
    browser.click("Stop…");
    browser.click("Stop task");
    browser.see("Stopped in the console");
  }

  @Test
  void jobsAndSchedulersShowTheirWork() {
    browser.open("/jobs", "nightly");
    browser.type("[type=search]", "weekly");
    browser.see("No recent job matches");
    browser.type("[type=search]", "NIGHT");
    check("nightly", "Succeeded", "2 of 2 done");
    browser.click("nightly");
    check("report:1", "finished");
    assertThat(browser.text()).doesNotContain("No job scheduler");
    browser.click("Schedulers");
    check("services", "jobs", "2 placed");
  }

  @Test
  void sharesShowTheirQuotasAndWhoPreemptedWhom() throws Exception {
    long before = cloud.client().snapshot().order().value();
    new SharingControl(cloud.clusters(), "default")
        .setQuota("research", new Quota(new Resources(1_234, 0, 0), Resources.UNLIMITED));
    String arn =
        cloud
            .ecs()
            .call("RunTask", Map.of("taskDefinition", "web"))
            .at("/tasks/0/taskArn")
            .asString();
    String reason = new Preemptor(MARKUP, "research", 500).reason();
    cloud
        .clusters()
        .update(draft -> draft.stop("default", arn.substring(arn.lastIndexOf('/') + 1), reason));

    browser.open("/shares");
    check("1,234", "family:web", MARKUP, "share research, precedence 500", "Past use", "Mean wait");
    browser.open("/shares?at=" + before, "No task was preempted");
    assertThat(browser.text()).doesNotContain("research");
  }

  @Test
  void aKeyLeadsToItsHistoryAndItsTransactions() {
    Key key = Key.of("shop/" + MARKUP.replace("/", ""));
    cloud
        .client()
        .commit(Transaction.blind().put(key, Value.of("{\"price\":1}")).build())
        .orThrow();
    cloud
        .client()
        .commit(Transaction.blind().put(key, Value.of("{\"price\":2}")).label("by", MARKUP).build())
        .orThrow();

    browser.open("/data");
    browser.click("shop/");
    check("<script>alert(1)<script>", "{\"price\":2}");
    browser.clickFirst("tbody a");
    check("History", "price 12", "by=<script>");
    browser.click("Find in the journal");
    check("Order ID", "shop/<script>");
    browser.clickFirst("tbody a");
    check("1 key changed", "price 12");
    browser.open("/key?name=ecs/definitions/web/0000000001", "DATABASE_PASSWORD", "(hidden)");
    browser.open("/leases");
    check("Ends in", "ecs/");
  }

  @Test
  void aRowLeadsToItsPool() {
    Key pool = Key.of("pooled/node");
    Transaction placement =
        Transaction.blind()
            .createPool(pool, Amounts.of("cpu", 4_000))
            .allocate(
                Key.of("pooled/task"), Value.of("web"), Demand.of(Amounts.of("cpu", 500), pool))
            .closePool(pool)
            .build();
    cloud.client().commit(placement).orThrow();

    browser.open("/data?prefix=pooled/");
    check("500 of 4,000", "cpu=500 of pooled/node");
    browser.open("/key?name=pooled/task");
    check("Allocations", "pooled/node: cpu=500");
    browser.click("pooled/node");
    check("Resource pool", "1 allocation, closed", "pooled/task");
    cloud.client().commit(Transaction.blind().setCapacity(pool, "cpu", 0).build()).orThrow();
    browser.open("/pools?prefix=pooled/");
    check("pooled/node", "500 of 0", "Overcommitted");
    browser.open("/pool-map?prefix=pooled/");
    check("Pools 1 ", "Allocations 1 ", "500 of 0");

    cloud.client().commit(Transaction.blind().delete(Key.of("pooled/task")).build()).orThrow();
    browser.see("Allocations 0 ");
  }

  @Test
  void aLongListOfChangesHasPages() {
    Transaction.Builder many = Transaction.blind();
    IntStream.range(100, 350).forEach(i -> many.put(Key.of("paged/" + i), Value.of("x")));
    long before = cloud.client().snapshot().order().value();
    cloud.client().commit(many.build()).orThrow();

    browser.open("/data?prefix=paged/&since=" + before, "1–20 of the first 200");
    browser.clickFirst(".changes + .pager button:last-child");

    check("250 keys changed", "21–40 of the first 200");

    long written = cloud.client().snapshot().order().value();
    cloud.client().commit(many.build()).orThrow();
    browser.open("/data?prefix=paged/&since=" + written, "have the same values again");
  }

  @Test
  void aLinkThatIsFollowedRightAfterTypingIsNotUndone() {
    browser.open("/services", "crash");

    // It runs the timers of the typing between the change of the address and its event.
    Object address =
        browser.run(
            """
            const [real, timers] = [setTimeout, []];
            window.setTimeout = (work) => void timers.push(work);
            document.querySelector('[type=search]').dispatchEvent(new Event('input'));
            window.setTimeout = real;
            location.hash = '/jobs';
            timers.forEach((work) => work());
            return timers.length > 0 && location.hash;
            """);

    assertThat(address).isEqualTo("#/jobs");
    browser.see("nightly");
  }
}
