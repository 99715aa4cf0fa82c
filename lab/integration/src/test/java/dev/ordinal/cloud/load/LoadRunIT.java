package dev.ordinal.cloud.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.cloud.load.LoadPlan.Phase;
import dev.ordinal.cloud.load.LoadPlan.Strategy;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.services.ServiceScheduler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./ordinal cloud load} does with many instances, with few. */
class LoadRunIT {
  private static final Realm REALM = new Realm("us-east-1", "012345678910");
  private static final Duration LONG = Duration.ofHours(1);

  @TempDir private Path folder;

  @Test
  void everyTaskIsFollowedUntilItRunsAlsoAfterAManagerIsLost() throws Exception {
    LoadPlan plan =
        new LoadPlan(
            List.of(Phase.SERVICE, Phase.RUN, Phase.KILLS, Phase.DESCRIBE, Phase.STOP),
            List.of(Strategy.RANDOM, Strategy.SPREAD_BINPACK),
            new LoadPlan.Sizes(6, 80, 7, 5),
            new LoadPlan.Pace(2, 0, LONG, Duration.ZERO),
            Duration.ZERO);
    List<String> said = new ArrayList<>();

    try (Target target = new Target(folder)) {
      LoadRun.run(plan, target, line -> said.add(line.replaceAll(" +", " ")));
    }

    assertThat(said).filteredOn(line -> line.startsWith(" tasks, until RUNNING 20 ")).hasSize(4);
    assertThat(String.join("\n", said))
        .containsSubsequence(
            "7 tasks of 1 services run",
            "a service grows from 0 to 5 running tasks",
            "RunTask of 10, 2 clients, spread-binpack 2 ",
            "after a manager was killed 2 ",
            "92 tasks run on 6 instances",
            "StopTask 80 ",
            "12 tasks still run");
  }

  @Test
  void aCallThatPlacesTooFewTasksEndsTheRun() {
    LoadPlan plan =
        new LoadPlan(
            List.of(Phase.RUN),
            List.of(Strategy.RANDOM),
            new LoadPlan.Sizes(1, LoadFleet.TASKS_MAX + 10, 0, 0),
            new LoadPlan.Pace(1, 0, LONG, Duration.ZERO),
            Duration.ZERO);
    try (Target target = new Target(folder)) {
      assertThatThrownBy(() -> LoadRun.run(plan, target, _ -> {}))
          .hasMessageContaining("RunTask started 0 of 10 tasks");
    }
  }

  @Test
  void atAFixedRateCallsAreDueAtEqualDistancesHoweverLongTheyTake() throws Exception {
    Queue<Long> due = new ConcurrentLinkedQueue<>();

    var _ = Clients.run(new LoadPlan.Pace(1, 1_000, LONG, LONG), 4, (_, nanos) -> due.add(nanos));

    assertThat(due.stream().map(nanos -> nanos - due.element()))
        .containsExactly(0L, 1_000_000L, 2_000_000L, 3_000_000L);
  }

  /** One replica, two managers and the service scheduler in this process. */
  private static final class Target implements LoadTarget, AutoCloseable {
    private final EmbeddedStore store;
    private final List<Manager> managers;
    private final List<ServiceScheduler> schedulers = new ArrayList<>();

    Target(Path folder) {
      this.store = EmbeddedStore.start(folder, 1);
      Manager.Settings settings =
          new Manager.Settings(
              store.addresses(),
              new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
              REALM,
              Map.of(),
              Manager.Settings.INSTANCES_MAX,
              Manager.Settings.STOPPED_KEPT);
      this.managers = Stream.generate(() -> Manager.start(settings)).limit(2).toList();
    }

    @Override
    public List<String> store() {
      return store.addresses();
    }

    @Override
    public List<URI> managers() {
      return managers.stream().map(each -> URI.create("http://127.0.0.1:" + each.port())).toList();
    }

    @Override
    public void startScheduler(Part scheduler) {
      schedulers.add(ServiceScheduler.start(store.addresses(), REALM, ServiceScheduler.Pace.USUAL));
    }

    @Override
    public void stopSchedulers() {
      schedulers.forEach(ServiceScheduler::close);
      schedulers.clear();
    }

    @Override
    public void loseLeader() {}

    @Override
    public void loseCopies() {
      managers.getFirst().close();
    }

    @Override
    public Map<Part, Duration> processorTimes() {
      return Map.of();
    }

    @Override
    public long residentMib(Part part) {
      return 0;
    }

    @Override
    public void close() {
      stopSchedulers();
      managers.forEach(Manager::close);
      store.close();
    }
  }
}
