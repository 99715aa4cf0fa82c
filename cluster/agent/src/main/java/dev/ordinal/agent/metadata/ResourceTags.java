package dev.ordinal.agent.metadata;

import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks a manager for the tags of a task and of its instance, as they can change at any time. */
public final class ResourceTags {
  private static final String OPERATION = "ListTagsForResource";
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final ManagerClient manager;
  private final Supplier<Optional<String>> instance;

  /**
   * @param instance returns the ARN of this instance
   */
  public ResourceTags(ManagerClient manager, Supplier<Optional<String>> instance) {
    this.manager = manager.within(PATIENCE);
    this.instance = instance;
  }

  /** Adds the tags to a task's metadata, or an entry in {@code Errors} for those it cannot get. */
  void addTo(ObjectNode metadata, String task) throws InterruptedException {
    add(metadata, "TaskTags", task);
    Optional<String> arn = instance.get();
    if (arn.isPresent()) {
      add(metadata, "ContainerInstanceTags", arn.get());
    }
  }

  private void add(ObjectNode metadata, String field, String arn) throws InterruptedException {
    try {
      for (JsonNode tag : manager.call(OPERATION, Map.of("resourceArn", arn)).path("tags")) {
        metadata
            .withObjectProperty(field)
            .put(tag.path("key").asString(), tag.path("value").asString(""));
      }
    } catch (EcsException failure) {
      metadata
          .withArrayProperty("Errors")
          .addObject()
          .put("ErrorField", field)
          .put("ErrorCode", failure.kind().wireName())
          .put("ErrorMessage", failure.getMessage())
          .put("ResourceARN", arn);
    }
  }
}
