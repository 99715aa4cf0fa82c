package dev.ordinal.testkit;

import dev.ordinal.kit.Submission;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Shelf;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/**
 * Builds a {@link Catalog} of the cluster {@code default}, to test a policy as a plain function.
 * The real manager writes its rows, so it can only describe a state that a cluster can have.
 */
public final class CatalogBuilder {
  private final List<Consumer<SimulatedCluster>> steps = new ArrayList<>();

  /** Starts with an empty cluster. */
  public CatalogBuilder() {}

  /** Adds a task definition with one container, in CPU units and MiB. */
  public CatalogBuilder definition(String family, int cpu, int memory) {
    return with(cluster -> cluster.define(family, cpu, memory));
  }

  /**
   * Adds a connected instance.
   *
   * @param running the definition of each task that runs on it; add the definitions first
   */
  public CatalogBuilder instance(InstanceSpec spec, String... running) {
    List<String> definitions = List.of(running);
    return with(cluster -> {
      SimulatedInstance instance = cluster.addInstance(spec);
      definitions.forEach(definition -> start(cluster, instance, definition));
    });
  }

  private static void start(SimulatedCluster cluster, SimulatedInstance on, String definition) {
    JsonNode failures =
        cluster
            .call(
                "StartTask",
                Map.of("taskDefinition", definition, "containerInstances", List.of(on.id())))
            .path("failures");
    if (!failures.isEmpty()) {
      throw new IllegalArgumentException(
          "a task of %s does not fit on %s: %s"
              .formatted(definition, on.name(), failures.at("/0/reason").asString()));
    }
  }

  /** Adds a task to the queue of a scheduler. */
  public CatalogBuilder waiting(String scheduler, String name, Submission submission) {
    return with(cluster -> cluster.submit(scheduler, name, submission));
  }

  /** Adds a row of your own. */
  public <T> CatalogBuilder row(Shelf<T> shelf, String name, T value) {
    return with(cluster -> cluster.store().update(draft -> draft.put(shelf, name, value)));
  }

  /** Adds any other step, such as a call of the ECS API. No scheduler runs unless it starts one. */
  public CatalogBuilder with(Consumer<SimulatedCluster> step) {
    steps.add(step);
    return this;
  }

  /**
   * Returns the state after all steps. The same steps give the same IDs. Nothing needs closing.
   *
   * @throws IllegalArgumentException if a task does not fit on its instance
   */
  public Catalog build() {
    try (SimulatedCluster cluster = SimulatedCluster.builder().shippedSchedulers(false).start()) {
      steps.forEach(step -> step.accept(cluster));
      cluster.settle();
      return cluster.catalog();
    }
  }
}
