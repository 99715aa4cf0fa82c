package dev.ordinal.manager.agents;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.Printable;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.secrets.SecretReader;
import dev.ordinal.manager.secrets.UnusableSecretException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes the messages for the tasks of one payload, with their secrets. */
record TaskMessages(ClusterStore store, Catalog catalog, SecretReader secrets) {
  private static final Logger LOG = LoggerFactory.getLogger(TaskMessages.class);

  /**
   * The message for {@code task}. A task that lacks a secret to start is told to stop instead.
   *
   * @return empty if the task has changed in the store, so that a later payload has it
   * @throws OrdinalException if a secret cannot be read now
   */
  Optional<PayloadMessage.OfTask> of(Task task) {
    TaskDefinition definition =
        catalog.definition(task.taskDefinitionArn()).orElseThrow().with(task.overrides());
    if (task.progress().isToStop()) {
      return Optional.of(withoutSecrets(task, definition));
    }
    Map<ContainerDefinition, ContainerValues> values = new HashMap<>();
    for (ContainerDefinition container : definition.containerDefinitions()) {
      try {
        values.put(
            container,
            ContainerValues.withSecrets(container, Payloads.overrides(task, container), secrets));
      } catch (UnusableSecretException unusable) {
        if (task.isRunning()) {
          // Its containers have their secrets. An agent that has restarted only takes them over.
          return Optional.of(withoutSecrets(task, definition));
        }
        fail(task, "container %s: %s".formatted(container.name(), unusable.getMessage()));
        return Optional.empty();
      }
    }
    return Optional.of(
        Payloads.of(task, definition, each -> Objects.requireNonNull(values.get(each))));
  }

  private static PayloadMessage.OfTask withoutSecrets(Task task, TaskDefinition definition) {
    return Payloads.of(
        task, definition, each -> ContainerValues.plain(each, Payloads.overrides(task, each)));
  }

  /** The agent ends the task, because an earlier connection may have delivered it. */
  private void fail(Task task, String why) {
    LOG.atWarn()
        .addKeyValue("task", task.taskArn())
        .addKeyValue("reason", Printable.of(why))
        .log("a task cannot start");
    String cluster = task.clusterName();
    boolean _ =
        store.changeIf(
            now ->
                now.task(cluster, task.id()).filter(each -> !each.value().isRunning()).isPresent(),
            draft -> draft.stop(cluster, task.id(), Task.FAILED_TO_INITIALIZE + why));
  }
}
