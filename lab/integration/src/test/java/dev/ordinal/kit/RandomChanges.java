package dev.ordinal.kit;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.blox.model.Environment;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What users, agents and machines do to a small cluster that is often full. */
final class RandomChanges {
  private static final String CLUSTER = "default";
  private static final List<String> SERVICES = List.of("web", "api", "each");

  private final ApiContext site;
  private final EcsApi api;
  private final Jobs jobs;
  private final Presence presence;
  private final Random random;
  private final List<String> log = new ArrayList<>();

  RandomChanges(ApiContext site, Presence presence, Random random) {
    this.site = site;
    this.api = new EcsApi(site);
    this.jobs = new Jobs(site.store(), site.clock());
    this.presence = presence;
    this.random = random;
    call("CreateCluster", "{}");
    define();
    for (int i = 0; i < 4; i++) {
      register();
    }
    SERVICES.forEach(this::create);
    deployDaemon("log", "app");
  }

  /** What was done, for the message of a failure. */
  String log() {
    return String.join("\n", log);
  }

  void next() {
    String service = SERVICES.get(random.nextInt(SERVICES.size()));
    switch (random.nextInt(20)) {
      case 0 -> register();
      case 1, 2 -> instance(this::toggleAgent);
      case 3, 4 -> instance(this::toggleDraining);
      case 5 ->
          instance(each ->
              call(
                  "DeregisterContainerInstance",
                  "{'containerInstance': '%s', 'force': true}",
                  each.id()));
      case 6, 7 ->
          call(
              "UpdateService", "{'service': '%s', 'desiredCount': %d}", service, random.nextInt(5));
      case 8 -> call("UpdateService", "{'service': '%s', 'forceNewDeployment': true}", service);
      case 9 -> create(service);
      case 10 -> call("DeleteService", "{'service': '%s', 'force': true}", service);
      case 11 -> deployDaemon("log", "app");
      case 12, 13 -> submit();
      case 14 -> {
        log.add("the queue's settings change");
        var _ = jobs.change(CLUSTER, old -> new Queue(!old.backfill(), 5, true, old.weights()));
      }
      case 15 -> call("RunTask", "{'taskDefinition': 'app'}");
      case 16 -> task(each -> call("StopTask", "{'task': '%s'}", each.taskArn()));
      case 17 -> task(this::protect);
      default -> task(each -> report(each, "STOPPED", random.nextInt(2)));
    }
  }

  /** Lets the connected agents start and stop their tasks. */
  void obey() {
    for (Task task : tasks(each -> site.store().latest().isConnected(CLUSTER, each.instanceId()))) {
      if (task.progress().isToStop()) {
        report(task, "STOPPED", 137);
      } else if (!task.isRunning()) {
        report(task, "RUNNING", null);
      }
    }
  }

  /** Protects the tasks of the daemon service, and drains their instances. */
  void protectDrainedDaemon() {
    tasks(task -> task.group().equals("service:each")).forEach(this::protect);
    instances().stream()
        .filter(each -> each.forPlacement().takesTasks())
        .forEach(this::toggleDraining);
  }

  /** Adds a daemon service and a Blox environment that run only beside the group {@code lone}. */
  void addFollowers() {
    String container = "'containerDefinitions': [{'name': 'app', 'image': 'any', 'memory': 10}]";
    call("RegisterTaskDefinition", "{'family': 'lone', %s}", container);
    call(
        "RegisterTaskDefinition",
        "{'family': 'follower', %s, 'placementConstraints':"
            + " [{'type': 'memberOf', 'expression': 'task:group == lone'}]}",
        container);
    call(
        "CreateService",
        "{'serviceName': 'follower', 'taskDefinition': 'follower', %s}",
        "'schedulingStrategy': 'DAEMON'");
    deployDaemon("follower", "follower");
  }

  void runLoneTask() {
    call("RunTask", "{'taskDefinition': 'lone', 'group': 'lone'}");
  }

  private void protect(Task task) {
    call(
        "UpdateTaskProtection",
        "{'cluster': 'default', 'tasks': ['%s'], 'protectionEnabled': true, 'expiresInMinutes': 1}",
        task.taskArn());
  }

  private void report(Task task, String status, @Nullable Integer exitCode) {
    call(
        "SubmitTaskStateChange",
        "{'task': '%s', 'status': '%s',"
            + " 'containers': [{'containerName': 'app', 'status': '%2$s', 'exitCode': %s}]}",
        task.taskArn(),
        status,
        String.valueOf(exitCode));
  }

  private void define() {
    call(
        "RegisterTaskDefinition",
        "{'family': 'app',"
            + " 'containerDefinitions': [{'name': 'app',"
            + " 'image': 'any', 'cpu': 200, 'memory': 10}]}");
  }

  private void register() {
    call(
        "RegisterContainerInstance",
        "{'totalResources': [{'name': 'CPU', 'integerValue': 1000},"
            + " {'name': 'MEMORY', 'integerValue': 1000}]}");
    instances().stream().filter(each -> !each.agentConnected()).forEach(this::toggleAgent);
  }

  private void toggleAgent(InstanceState instance) {
    log.add(
        "the agent of %s is connected: %s".formatted(instance.id(), !instance.agentConnected()));
    if (instance.agentConnected()) {
      presence.gone(CLUSTER, instance.id(), "link");
    } else {
      presence.connected(CLUSTER, instance.id(), "link");
    }
    var _ = site.store().current();
  }

  private void toggleDraining(InstanceState instance) {
    call(
        "UpdateContainerInstancesState",
        "{'containerInstances': ['%s'], 'status': '%s'}",
        instance.id(),
        instance.forPlacement().takesTasks() ? "DRAINING" : "ACTIVE");
  }

  private void create(String service) {
    String kind = service.equals("each") ? "'schedulingStrategy': 'DAEMON'" : "'desiredCount': 2";
    call("CreateService", "{'serviceName': '%s', 'taskDefinition': 'app', %s}", service, kind);
  }

  private void deployDaemon(String name, String family) {
    String id = "deployment-" + log.size();
    log.add("Blox deploys " + id);
    site.store()
        .update(draft -> {
          String app = draft.definition(family).orElseThrow().taskDefinitionArn();
          String cluster = site.realm().arn(Realm.Kind.CLUSTER, CLUSTER);
          Environment present =
              draft
                  .on(Environment.SHELF, name)
                  .orElse(new Environment(name, cluster, app, "first", List.of()));
          draft.put(Environment.SHELF, name, present.deploying(id, id, site.now()));
        });
  }

  private void submit() {
    JobRequest job =
        JobRequest.builder(CLUSTER, "app")
            .count(1 + random.nextInt(4))
            .gang(random.nextBoolean())
            .priority(random.nextInt(2))
            .share("share")
            .retries(1)
            .deadlineSeconds(random.nextInt(2) * 30L)
            .build();
    String name = "job-" + log.size();
    log.add(name + " " + job);
    var _ = jobs.submit(name, job);
  }

  private List<InstanceState> instances() {
    return site.store().latest().instanceStates(CLUSTER).stream()
        .filter(each -> each.instance().isRegistered())
        .toList();
  }

  private List<Task> tasks(Predicate<Task> which) {
    return site.store()
        .latest()
        .tasks(CLUSTER)
        .map(Versioned::value)
        .filter(task -> !task.progress().isStopped() && which.test(task))
        .toList();
  }

  private void instance(Consumer<InstanceState> action) {
    any(instances(), action);
  }

  private void task(Consumer<Task> action) {
    any(tasks(_ -> true), action);
  }

  private <T> void any(List<T> all, Consumer<T> action) {
    if (!all.isEmpty()) {
      action.accept(all.get(random.nextInt(all.size())));
    }
  }

  /** A refusal is no fault: the service may be deleted, or exist already. */
  @FormatMethod
  private void call(String operation, @FormatString String body, Object... values) {
    String json = String.format(body, values).replace('\'', '"');
    try {
      var _ = api.answer(operation, json, new ApiRequest("call-" + log.size(), "", 0));
      log.add(operation + " " + json);
    } catch (EcsException refused) {
      log.add(operation + " is refused: " + refused.getMessage());
    }
  }
}
