package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.engine.repair.CounterAudit;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.kit.Submission;
import dev.ordinal.kit.TaskSpec;
import dev.ordinal.manager.audit.RuleViolation;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Schedulers compete for a full cluster, which is simulated or real. It checks the invariants W4 to
 * W6, and the cluster's auditor checks the others.
 */
public final class Contest {
  /** Each has 1,024 CPU units and 1,000 MiB. */
  public static final int INSTANCES = 3;

  /** The family of the tasks that must end by themselves. */
  public static final String BRIEF = "brief";

  private static final String CLUSTER = "default";
  private static final String SMALL = "small";
  private static final Resources SLOT = new Resources(256, 100, 0);
  private static final int SLOTS = 4 * INSTANCES;
  private static final int STEPS = 8;
  private static final int RETRIES = 1_000_000;
  private static final List<String> TEAMS = List.of("red", "blue");

  /** Preemption has ended after this long without one. Schedulers pause for up to a minute. */
  private static final Duration QUIET = Duration.ofSeconds(90);

  private final Stage stage;
  private final RandomGenerator random;
  private final Jobs jobs;
  private final SharingControl control;
  private final Map<String, Quota> quotas = new TreeMap<>();
  private int submitted;

  /** Where a contest runs. */
  public interface Stage {
    ClusterStore store();

    /** Calls the ECS API. */
    void call(String operation, Map<String, ?> request);

    /** Gives a task to a scheduler of the kit. */
    void wish(String name, Submission submission);

    /** Runs the steps under faults, and returns when these are over. */
    void underFaults(List<Runnable> steps);

    /** Repeats a check until it finds nothing. Fails with its findings after a time limit. */
    void eventually(RuleViolation.Kind rule, Function<LivenessAudit, List<RuleViolation>> check);

    void waitFor(BooleanSupplier condition);

    /** Families of tasks that need a slot and GPUs. */
    List<String> gpuFamilies();
  }

  public Contest(Stage stage, RandomGenerator random) {
    this.stage = stage;
    this.random = random;
    this.jobs = new Jobs(stage.store(), stage.store().host().clock());
    this.control = new SharingControl(stage.store(), CLUSTER);
  }

  public static LivenessAudit audit(Catalog seen) {
    return new LivenessAudit(seen.order(), seen.tasks(CLUSTER).map(Versioned::value).toList());
  }

  public void run() {
    define(BRIEF, 1);
    define(SMALL, 1);
    define("half", 2);
    define("whole", 4);
    int patience = random.nextInt(1, 10);
    jobs.change(CLUSTER, usual -> new Queue(true, patience, false, usual.weights()));
    gangAgainstStream();
    teamsAgainstEachOther();
    Catalog last = stage.store().current();
    assertThat(new CounterAudit(last, CLUSTER).all()).isEmpty();
    assertThat(CounterRepair.count(last, CLUSTER)).as("repairs by managers").isZero();
  }

  private void define(String family, int slots) {
    Map<String, ?> container =
        Map.of(
            "name",
            family,
            "image",
            "any",
            "cpu",
            slots * SLOT.cpu(),
            "memory",
            slots * SLOT.memory());
    stage.call(
        "RegisterTaskDefinition",
        Map.of("family", family, "containerDefinitions", List.of(container)));
  }

  /** All have one rank, so only a reservation helps the gang. */
  private void gangAgainstStream() {
    control.setPreemption(random.nextBoolean());
    // Three schedulers race to this ceiling.
    control.setQuota("stream", new Quota(Resources.NONE, SLOT.times(SLOTS - random.nextInt(3))));
    Job stream = submit(job(BRIEF, 2_000, false, "stream"));
    stream();
    stage.waitFor(() -> stage.store().latest().liveTaskCount(CLUSTER, stream.group()) > SLOTS / 2);
    Job gang = submit(job("whole", random.nextInt(2, INSTANCES + 1), true, "large"));
    stage.underFaults(Collections.nCopies(STEPS / 2, this::stream));
    stage.eventually(
        RuleViolation.Kind.STARVED,
        audit -> {
          runTask(BRIEF, 2, "stream", Precedence.JOB);
          return audit.checkStarted(gang.group());
        });
    jobs.cancel(stream.name());
    jobs.cancel(gang.name());
  }

  private void stream() {
    runTask(BRIEF, 2, "stream", Precedence.JOB);
    wish(BRIEF, "stream", Precedence.JOB);
  }

  /** The guarantees fit beside the service, and each team wants the whole cluster. */
  private void teamsAgainstEachOther() {
    control.setPreemption(true);
    for (String team : TEAMS) {
      int guaranteed = random.nextInt(2, 6);
      Resources ceiling =
          SLOT.times(guaranteed + random.nextInt(6)).plus(new Resources(0, 0, 1_500));
      Quota quota = new Quota(SLOT.times(guaranteed), ceiling);
      quotas.put(team, quota);
      control.setQuota(team, quota);
    }
    submit(job(SMALL, SLOTS, false, "guest").withPrecedence(precedence()));
    stage.call(
        "CreateService",
        Map.of(
            "serviceName",
            "web",
            "taskDefinition",
            SMALL,
            "desiredCount",
            1,
            "deploymentConfiguration",
            Map.of("minimumHealthyPercent", 50 * random.nextInt(3))));
    submit(job(SMALL, SLOTS, false, TEAMS.getFirst()));
    stage.underFaults(Collections.nCopies(STEPS, this::request));
    stage.call("UpdateService", Map.of("service", "web", "desiredCount", 1));
    submit(job(SMALL, SLOTS, false, TEAMS.getLast()));

    // The first round may see the quiet before the last job.
    for (int round = 0; round < 2; round++) {
      stage.eventually(
          RuleViolation.Kind.STABLE,
          audit ->
              audit.checkStable(
                  new Moment(stage.store().host().clock().millis() - QUIET.toMillis())));
      stage.eventually(RuleViolation.Kind.GUARANTEE, this::checkGuarantees);
    }
  }

  private List<RuleViolation> checkGuarantees(LivenessAudit audit) {
    Catalog seen = stage.store().latest();
    List<RuleViolation> found = new ArrayList<>();
    quotas.forEach((team, quota) ->
        found.addAll(
            audit.checkGuarantee(
                team, quota.guarantee(), SLOT, task -> Charges.of(seen, task).amount())));
    return found;
  }

  private void request() {
    String share = any(List.of("red", "blue", "guest"));
    String family =
        any(Stream.concat(Stream.of(SMALL, "half", BRIEF), stage.gpuFamilies().stream()).toList());
    switch (random.nextInt(6)) {
      case 0 -> runTask(family, random.nextInt(1, 3), share, precedence());
      case 1 -> wish(family, share, precedence());
      case 2 ->
          stage.call(
              "UpdateService",
              Map.of(
                  "service",
                  "web",
                  "desiredCount",
                  random.nextInt(1, 4),
                  "forceNewDeployment",
                  true));
      case 3 -> {
        // Three schedulers plan on the same state.
        submit(job(family, 2, false, share).withPrecedence(precedence()));
        wish(family, share, precedence());
        runTask(family, 2, share, precedence());
      }
      default ->
          submit(
              job(family, random.nextInt(1, 4), random.nextBoolean(), share)
                  .withPrecedence(precedence()));
    }
  }

  private String any(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private int precedence() {
    return 50 * random.nextInt(1, 8);
  }

  private static JobRequest job(String family, int count, boolean isGang, String share) {
    return JobRequest.builder(CLUSTER, family)
        .count(count)
        .gang(isGang)
        .share(share)
        .retries(RETRIES)
        .build();
  }

  private Job submit(JobRequest request) {
    return jobs.submit(request.share() + submitted++, request);
  }

  private void wish(String family, String share, int precedence) {
    stage.wish(
        "wish" + submitted++,
        Submission.of(family).with(TaskSpec.NONE.withShare(share).withPrecedence(precedence)));
  }

  private void runTask(String family, int count, String share, int precedence) {
    List<Map<String, String>> tags =
        List.of(
            Map.of("key", Entitlement.SHARE_TAG, "value", share),
            Map.of("key", Entitlement.PRECEDENCE_TAG, "value", Integer.toString(precedence)));
    stage.call("RunTask", Map.of("taskDefinition", family, "count", count, "tags", tags));
  }
}
