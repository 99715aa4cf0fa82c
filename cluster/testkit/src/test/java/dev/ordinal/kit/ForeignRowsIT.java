package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.ordinal.client.Key;
import dev.ordinal.client.Subscription;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.catalog.TransitionFollower;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Rows that a user has put in the wrong form or the wrong place. */
class ForeignRowsIT {
  private static final List<String> SHELVES =
      List.of(
          "jobs",
          "job-slices",
          "queues",
          "environments",
          "waiting",
          "service-details",
          "submitted",
          "user",
          "user/work");
  private static final List<String> OF_RECORDS =
      List.of("ecs/tasks/default/one", "ecs/services/default/one");
  private static final Shelf<Work> WORK = Shelf.user("work", Work.class);

  /** The test, the manager and four schedulers share one log. */
  private static final long PROGRAMS = 6;

  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger("dev.ordinal");

  record Work(String name, String definition) {
    Work {
      Objects.requireNonNull(definition, "definition");
    }

    Wish wish() {
      return Wish.run(name, definition, fitting -> fitting.stream().findFirst());
    }
  }

  /** Reads the journal as the managers do for events. */
  private static final class Follower implements TransitionFollower {
    final Set<String> tasks = new HashSet<>();

    @Override
    public void committed(Transition transition) {
      transition.changed().tasks().forEach(task -> tasks.add(task.id()));
    }

    @Override
    public void ended(RuntimeException why) {}
  }

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stopListening() {
    logger.detachAppender(log);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no JSON", "null", "{}", "{\"name\": \"one\", \"count\": 1}"})
  void theyAreNamedOnceAndStopNoScheduler(String value) {
    try (SimulatedCluster cluster = SimulatedCluster.builder().audit(false).start()) {
      Follower events = new Follower();
      Subscription _ = cluster.store().follow(cluster.catalog().order(), events);
      Transaction.Builder rows = Transaction.blind();
      Stream.of(Keys.values()).forEach(kind -> rows.put(kind.key("one"), Value.of(value)));
      SHELVES.forEach(shelf -> rows.put(Key.of("ecs/" + shelf + "/one"), Value.of(value)));
      OF_RECORDS.forEach(key -> rows.put(Key.of(key), Value.of(value)));
      cluster.client().commit(rows.build()).orThrow();

      cluster.addInstances(1, 1_024, 1_024);
      cluster.define("hello", 1, 8);
      cluster.schedule("mine", seen -> seen.all(WORK).stream().map(Work::wish).toList());
      cluster.store().update(draft -> draft.put(WORK, "good", new Work("good", "hello")));
      cluster.call(
          "CreateService",
          Map.of("serviceName", "web", "taskDefinition", "hello", "desiredCount", 1));
      cluster.jobs().submit("job", JobSpec.of("hello", 1).withShare("x"));
      cluster.advance(Duration.ofMinutes(2));

      assertThat(cluster.store().forget(new Moment(0))).isZero();
      assertThat(events.tasks).hasSize(3);
      assertThat(cluster.running()).hasSize(3);
      assertThat(cluster.catalog().webhooks()).isEmpty();
      assertThat(cluster.call("ListTasks", Map.of()).path("taskArns")).hasSize(3);
      assertThat(cluster.call("ListServices", Map.of()).path("serviceArns")).hasSize(1);
      assertThat(log.list).allMatch(line -> line.getThrowableProxy() == null);
      for (String key : List.of("ecs/user/work/one", "ecs/jobs/one", "ecs/webhooks/one")) {
        assertThat(log.list)
            .filteredOn(line -> String.valueOf(line.getKeyValuePairs()).contains(key))
            .hasSize(1);
      }
      for (String key : OF_RECORDS) {
        assertThat(programsThatName(key)).as(key).isBetween(1L, PROGRAMS);
      }
    }
  }

  private long programsThatName(String key) {
    return log.list.stream()
        .filter(line -> String.valueOf(line.getKeyValuePairs()).contains(key))
        .count();
  }

  @Test
  void aDamagedTaskIsNotRunAgainAndStopsNoOtherJob() {
    try (SimulatedCluster cluster = SimulatedCluster.builder().audit(false).start()) {
      cluster.addInstances(1, 1_024, 1_024);
      cluster.define("hello", 1, 8);
      JobSpec retried = JobSpec.of("hello", 1).withShare("x").withRetries(5);
      cluster.jobs().submit("damaged", retried);
      cluster.settle();
      Task task = cluster.running().getFirst();
      cluster
          .client()
          .commit(
              Transaction.blind().put(Keys.TASKS.key("default", task.id()), Value.of("?")).build())
          .orThrow();

      cluster.jobs().submit("next", retried);
      cluster.advance(Duration.ofMinutes(2));

      assertThat(cluster.running()).extracting(Task::startedBy).containsExactly("next");
      assertThat(cluster.catalog().tasksOn("default", task.instanceId())).hasSize(1);
      assertThat(log.list).allMatch(line -> line.getThrowableProxy() == null);
    }
  }
}
