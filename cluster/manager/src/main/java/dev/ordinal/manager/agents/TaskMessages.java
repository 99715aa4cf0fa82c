package dev.ordinal.manager.agents;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Printable;
import dev.ordinal.engine.quota.ChargeCheck;
import dev.ordinal.manager.access.SandboxRules;
import dev.ordinal.manager.access.VolumeUse;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.catalog.VolumeRows;
import dev.ordinal.manager.directory.Rendezvous;
import dev.ordinal.manager.directory.TaskProvisions;
import dev.ordinal.manager.directory.Withheld;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.network.Provisions;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.secrets.SecretReader;
import dev.ordinal.manager.secrets.UnusableSecretException;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.workload.Workloads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the messages for the tasks of one payload, with their secrets. */
record TaskMessages(
    ClusterStore store, Catalog catalog, SecretReader secrets, ChargeCheck charges) {
  private static final Logger LOG = LoggerFactory.getLogger(TaskMessages.class);

  private static final String NO_GPUS =
      "the task needs GPUs and was placed without any; correct the scheduler that started it";
  private static final String NO_LIMITS =
      "the task was placed without the limits of its team, before its service or job had them";
  private static final String NO_SANDBOX =
      "the task was placed without the present sandbox of its share; start it again,"
          + " and upgrade its scheduler if this repeats";

  /**
   * The message for {@code task}. A task that lacks a secret to start, its definition, or a part of
   * its capacity, is stopped. So is one that cannot start in the sandbox of its share.
   *
   * @return empty if the task is left to a later payload
   * @throws OrdinalException if a secret cannot be read now
   */
  Optional<PayloadMessage.OfTask> of(Task task) {
    List<Tag> tags = catalog.tags(ResourceName.of(task));
    TaskDefinition definition =
        (task.progress().isToStop()
                ? Charges.definition(catalog, task)
                : catalog.definition(task.taskDefinitionArn()))
            .map(found -> Confinement.apply(tags, found.with(task.overrides())))
            .map(found -> TaskRole.apply(tags, task.overrides(), found))
            .map(new Rendezvous(store, task)::inItsMode)
            .orElse(null);
    if (definition == null) {
      return withoutDefinition(task);
    }
    Confinement confinement = Confinement.in(tags).orElse(null);
    boolean isToStart = !task.isRunning() && !task.progress().isToStop();
    if (confinement == null && isToStart && Confinements.isMissing(catalog, task)) {
      fail(task, NO_LIMITS, now -> !now.isRunning());
      return Optional.empty();
    }
    Optional<Sandbox> sandbox = Sandbox.of(task);
    Optional<String> objection =
        isToStart ? objection(task, definition, sandbox) : Optional.empty();
    if (objection.isPresent()) {
      fail(task, objection.get(), now -> !now.isRunning());
      return Optional.empty();
    }
    Optional<PayloadMessage.OfTask> message =
        of(task, sandbox.isPresent() ? SandboxedPayloads.withoutNetwork(definition) : definition);
    String cluster = task.clusterName();
    if (isToStart && message.isPresent()) {
      VolumeRows.note(
          store,
          cluster,
          VolumeUse.of(task.entitlement().share(), confinement != null, definition));
    }
    Optional<PayloadMessage.OfTask> confined =
        confinement == null
            ? message
            : message.map(payload ->
                ConfinedPayloads.of(
                    payload,
                    name -> VolumeRows.of(catalog, cluster, name).nameFor(confinement.team())));
    return confined.map(
        payload -> sandbox.map(each -> SandboxedPayloads.of(payload, each)).orElse(payload));
  }

  /**
   * Every task passes here, whoever has placed it and whenever. An agent without a capability would
   * ignore what needs it. A task cannot move into a newer sandbox, because an earlier connection
   * may have delivered it.
   */
  private Optional<String> objection(
      Task task, TaskDefinition definition, Optional<Sandbox> sandbox) {
    if (Sandboxes.isOutside(catalog, task)) {
      return Optional.of(NO_SANDBOX);
    }
    ContainerInstance instance =
        catalog.instance(task.clusterName(), task.instanceId()).orElseThrow();
    Optional<String> lack =
        TaskRole.of(definition).isPresent() && !instance.has(Capabilities.TASK_ROLE)
            ? Optional.of(Capabilities.TASK_ROLE)
            : sandbox.flatMap(each -> each.lackOf(instance));
    return sandbox
        .flatMap(each -> SandboxRules.objection(task.entitlement().share(), each, definition))
        .or(() -> lack.map(name -> "the instance lacks " + WaitWords.attribute(name)));
  }

  private Optional<PayloadMessage.OfTask> of(Task task, TaskDefinition definition) {
    if (task.progress().isToStop()) {
      return Optional.of(withoutSecrets(task, definition, Provisions.NONE));
    }
    if (lacksGpus(task, definition)) {
      fail(task, NO_GPUS, _ -> true);
      return Optional.empty();
    }
    Optional<String> objection =
        task.isRunning() ? Optional.empty() : charges.objection(task, definition);
    if (objection.isPresent()) {
      fail(task, objection.get(), now -> !now.isRunning());
      return Optional.empty();
    }
    try {
      return toRun(task, definition);
    } catch (Withheld withheld) {
      withheld.failure().ifPresent(why -> fail(task, why, now -> !now.isRunning()));
      return Optional.empty();
    }
  }

  private Optional<PayloadMessage.OfTask> toRun(Task task, TaskDefinition definition)
      throws Withheld {
    ContainerInstance instance =
        catalog.instance(task.clusterName(), task.instanceId()).orElseThrow();
    Provisions provisions = new TaskProvisions(store, task, definition).on(instance);
    Map<String, String> ofGang = new Rendezvous(store, task).variables(provisions);
    Map<ContainerDefinition, ContainerValues> values = new HashMap<>();
    for (ContainerDefinition container : definition.containerDefinitions()) {
      try {
        ContainerValues own =
            ContainerValues.withSecrets(container, Payloads.overrides(task, container), secrets);
        ofGang.forEach((name, value) -> own.environment().putIfAbsent(name, value));
        values.put(
            container, Capabilities.logsIn(instance) ? own.withLogin(container, secrets) : own);
      } catch (UnusableSecretException unusable) {
        if (task.isRunning()) {
          // Its containers have their secrets. After a restart, Ordinal's agent only takes them
          // over. Other agents would create a lost container again, without its secrets.
          return instance.has(Capabilities.TASK_NETWORK)
              ? Optional.of(withoutSecrets(task, definition, provisions))
              : Optional.empty();
        }
        String why = "container %s: %s".formatted(container.name(), unusable.getMessage());
        fail(task, why, now -> !now.isRunning());
        return Optional.empty();
      }
    }
    return Optional.of(
        Payloads.of(
            task,
            definition,
            each -> Objects.requireNonNull(values.get(each)),
            provisions,
            new Payloads.Role(isDaemon(task), needsFreshImages(task))));
  }

  /** Such a task cannot start. To stop it, the agent needs only the names of its containers. */
  private Optional<PayloadMessage.OfTask> withoutDefinition(Task task) {
    if (task.progress().isToStop()) {
      List<Map<String, String>> containers =
          task.progress().containers().stream()
              .map(each -> Map.of("name", each.name(), "image", "none"))
              .toList();
      Map<String, ?> outline =
          Map.of(
              "taskDefinitionArn",
              task.taskDefinitionArn(),
              "family",
              "none",
              "containerDefinitions",
              containers);
      return Optional.of(
          withoutSecrets(
              task,
              Times.MILLIS.mapper().convertValue(outline, TaskDefinition.class),
              Provisions.NONE));
    } else if (!task.isRunning()) {
      fail(
          task, "there is no task definition " + task.taskDefinitionArn(), now -> !now.isRunning());
    }
    return Optional.empty();
  }

  private static boolean lacksGpus(Task task, TaskDefinition definition) {
    return task.gpuIds().isEmpty()
        && definition.containerDefinitions().stream().anyMatch(each -> each.gpus() > 0);
  }

  private PayloadMessage.OfTask withoutSecrets(
      Task task, TaskDefinition definition, Provisions provisions) {
    return Payloads.of(
        task,
        definition,
        each -> ContainerValues.plain(each, Payloads.overrides(task, each)),
        provisions,
        new Payloads.Role(isDaemon(task), false));
  }

  /**
   * Whether the task's deployment replaces another one, or has a circuit breaker. Any other task is
   * better run with an old image than not at all.
   */
  private boolean needsFreshImages(Task task) {
    return TaskProvisions.serviceOf(catalog, task)
        .filter(service -> !task.isRunning() && service.isOfNewest(task))
        .map(service -> ServiceRecords.joined(catalog, service))
        .filter(each -> each.latest().status() == ServiceDeployment.Status.IN_PROGRESS)
        .filter(
            each -> each.service().deployments().size() > 1 || each.settings().breaker().enable())
        .isPresent();
  }

  private boolean isDaemon(Task task) {
    // This spares the tasks of jobs a look at their job.
    return !Workloads.hasFixedKind(task)
        && new Workloads(catalog, task.clusterName()).kind(task) == Workloads.Kind.DAEMON;
  }

  /** The agent ends the task, because an earlier connection may have delivered it. */
  private void fail(Task task, String why, Predicate<Task> still) {
    LOG.atWarn()
        .addKeyValue("task", task.taskArn())
        .addKeyValue("reason", Printable.of(why))
        .log("a task cannot start");
    String cluster = task.clusterName();
    boolean _ =
        store.changeIf(
            now ->
                now.task(cluster, task.id()).filter(each -> still.test(each.value())).isPresent(),
            draft -> draft.stop(cluster, task.id(), Task.FAILED_TO_INITIALIZE + why));
  }
}
