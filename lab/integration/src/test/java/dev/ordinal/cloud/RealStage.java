package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.cloud.testbed.Testbed;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.audit.RuleViolation;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.testbed.Ordinal;
import dev.ordinal.testkit.sweep.Contest;
import dev.ordinal.testkit.sweep.LivenessAudit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Runs a {@link Contest} on the testbed of {@code cloud together}. */
final class RealStage implements Contest.Stage, AutoCloseable {
  static final String CLUSTER = Testbed.CLUSTER;
  static final Realm REALM = new Realm("us-east-1", "000000000000");
  static final String WISHES = "wishes";

  private final Testbed testbed;

  RealStage(Path folder) throws IOException, InterruptedException {
    testbed =
        Testbed.start(
            Ordinal.launcher(),
            folder,
            Integer.MAX_VALUE,
            task -> life(task.family(), task.hashCode()).of(task));
  }

  private static ContainerLifetime life(String family, int hash) {
    return family.equals(Contest.BRIEF)
        ? ContainerLifetime.lasting(Duration.ofMillis(2_000 + Math.floorMod(hash, 3_000)))
        : ContainerLifetime.ENDLESS;
  }

  /** Starts the schedulers and the agents. */
  void start(int instances) throws IOException, InterruptedException {
    testbed.startSchedulers();
    testbed.createCluster();
    testbed.addInstances(instances);
    await()
        .until(() ->
            store().current().instanceStates(CLUSTER).stream()
                    .filter(InstanceState::agentConnected)
                    .count()
                == instances);
  }

  List<String> addresses() {
    return testbed.programs().store();
  }

  @Override
  public ClusterStore store() {
    return testbed.store();
  }

  @Override
  public void call(String operation, Map<String, ?> request) {
    assertThatCode(() -> testbed.manager().call(operation, request)).doesNotThrowAnyException();
  }

  @Override
  public void wish(String name, Submission submission) {
    new TaskQueue(CLUSTER, WISHES).submit(store(), name, submission);
  }

  /** Kills the leader after the second step, and one copy of each program after the sixth. */
  @Override
  public void underFaults(List<Runnable> steps) {
    for (int step = 1; step <= steps.size(); step++) {
      steps.get(step - 1).run();
      if (step == 2) {
        assertThatCode(testbed.programs()::loseLeader).doesNotThrowAnyException();
        // The steps do not retry, and an election on a busy machine can outlast one request.
        await("a new leader").ignoreException(EcsException.class).untilAsserted(store()::current);
      } else if (step == 6) {
        testbed.programs().loseCopies();
      }
    }
  }

  @Override
  public void eventually(
      RuleViolation.Kind rule, Function<LivenessAudit, List<RuleViolation>> check) {
    await(rule.name())
        .atMost(Duration.ofMinutes(5))
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> assertThat(check.apply(Contest.audit(store().current()))).isEmpty());
  }

  @Override
  public void waitFor(BooleanSupplier condition) {
    await().until(condition::getAsBoolean);
  }

  @Override
  public List<String> gpuFamilies() {
    return List.of();
  }

  @Override
  public void close() {
    testbed.close();
  }
}
