package dev.ordinal.cloud.together;

import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.cloud.testbed.Testbed;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** The requests to the cluster: two services, a daemon, and more jobs than fit. */
final class Workload {
  static final String CLUSTER = Testbed.CLUSTER;

  /** The prefix of jobs whose tasks run until they are released. */
  static final String LASTING = "lasting";

  /** The prefix of gangs, which are soon done. */
  static final String GANG = "gang";

  /** The prefix of a gang that displaces other jobs. */
  static final String URGENT = "urgent";

  /** A service with a fixed port, at most one task on each instance. */
  static final String ALONE = "alone";

  private static final String WEB = "web";
  private static final String LOG = "log";

  /** Just over half of an instance. */
  private static final int CPU_OF_JOBS = 513;

  private static final int CPU_OF_SERVICES = 100;

  /** Little enough to fit beside everything else. */
  private static final int CPU_OF_DAEMON = 10;

  private static final int MEMORY = 10;
  private static final int PORT = 8_080;

  /** High enough for all failures of agents. */
  private static final int RETRIES = 1_000;

  private static final ContainerLifetime SOON = ContainerLifetime.lasting(Duration.ofMillis(200));

  private final ManagerClient manager;
  private final ClusterStore store;
  private final InstantSource clock = InstantSource.system();
  private final Jobs jobs;
  private final int instances;

  Workload(ManagerClient manager, ClusterStore store, int instances) {
    this.manager = manager;
    this.store = store;
    this.jobs = new Jobs(store, clock);
    this.instances = instances;
  }

  /**
   * How long the containers run.
   *
   * @param released completes with the exit code of the lasting tasks
   */
  static ContainerLifetime life(CompletableFuture<Integer> released) {
    return task ->
        switch (task.family()) {
          case LASTING -> released.copy();
          case GANG -> SOON.of(task);
          default -> ContainerLifetime.ENDLESS.of(task);
        };
  }

  /** The size of a gang: large enough to need preemption, small enough for a job. */
  static int gang(int instances) {
    return Math.clamp(instances / 4, 2, JobRequest.GANG_MAX);
  }

  /** Registers the task definitions, and lets jobs preempt each other. */
  void prepare() throws InterruptedException {
    define(LASTING, CPU_OF_JOBS, List.of());
    define(GANG, CPU_OF_JOBS, List.of());
    defineWhatIsKept();
    Queue _ = jobs.change(CLUSTER, usual -> new Queue(true, 60, true, usual.weights()));
  }

  private void defineWhatIsKept() throws InterruptedException {
    define(WEB, CPU_OF_SERVICES, List.of());
    define(ALONE, CPU_OF_SERVICES, List.of(Map.of("containerPort", PORT, "hostPort", PORT)));
    define(LOG, CPU_OF_DAEMON, List.of());
  }

  private void define(String family, int cpu, List<Map<String, Integer>> ports)
      throws InterruptedException {
    Map<String, Object> container =
        Map.of("name", family, "image", "any", "cpu", cpu, "memory", MEMORY, "portMappings", ports);
    manager.call(
        "RegisterTaskDefinition",
        Map.of("family", family, "containerDefinitions", List.of(container)));
  }

  /** Submits all requests at once. */
  void begin() throws InterruptedException {
    int wanted = instances + instances / 5;
    int most = Math.clamp(wanted / 4, 1, JobRequest.GANG_MAX);
    for (int i = 0; i * most < wanted; i++) {
      submit(LASTING, i, Math.min(most, wanted - i * most), 0);
    }
    submit(GANG, 1, gang(instances), 0);
    submit(GANG, 2, gang(instances), 0);
    manager.call(
        "CreateService",
        Map.of("serviceName", WEB, "taskDefinition", WEB, "desiredCount", instances / 2));
    manager.call(
        "CreateService",
        Map.of(
            "serviceName",
            ALONE,
            "taskDefinition",
            ALONE,
            "desiredCount",
            instances / 3,
            "placementConstraints",
            List.of(Map.of("type", "distinctInstance")),
            "deploymentConfiguration",
            Map.of("maximumPercent", 150, "minimumHealthyPercent", 50)));
    deployDaemon();
  }

  private void submit(String kind, int number, int count, int priority) {
    boolean lasts = kind.equals(LASTING);
    String share = lasts ? "share-" + number % 2 : kind;
    Job _ =
        jobs.submit(
            "%s-%d".formatted(kind, number),
            JobRequest.builder(CLUSTER, lasts ? LASTING : GANG)
                .count(count)
                .gang(!lasts)
                .priority(priority)
                .share(share)
                .retries(RETRIES)
                .build());
  }

  /** Redeploys all services and daemons, and submits an urgent job. */
  void change() throws InterruptedException {
    defineWhatIsKept();
    for (String service : List.of(WEB, ALONE)) {
      manager.call("UpdateService", Map.of("service", service, "taskDefinition", service));
    }
    deployDaemon();
    submit(URGENT, 1, gang(instances), 1);
  }

  private void deployDaemon() {
    String id = UUID.randomUUID().toString();
    String token = UUID.randomUUID().toString();
    Moment now = new Moment(clock.millis());
    store.update(
        draft -> draft.put(Environment.SHELF, LOG, daemon(draft).deploying(id, token, now)));
  }

  private static Environment daemon(Draft draft) {
    String newest = draft.definition(LOG).map(TaskDefinition::taskDefinitionArn).orElseThrow();
    String cluster = draft.cluster(CLUSTER).map(Cluster::clusterArn).orElseThrow();
    return draft
        .on(Environment.SHELF, LOG)
        .map(present -> present.with(newest, present.deploymentToken()))
        .orElseGet(() -> new Environment(LOG, cluster, newest, "first", List.of()));
  }
}
