package dev.ordinal.manager.diagnosis;

import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a diagnosis needs to know about the cluster.
 *
 * @param isConnected whether the agent of the instance with this ID is connected
 * @param instances finds an instance by its ID
 * @param impaired the IDs of the instances whose engine or disk fails
 * @param definitions finds a task definition by its ARN
 * @param hasScheduler whether a service scheduler runs
 */
public record ClusterEvidence(
    Moment now,
    Predicate<String> isConnected,
    Function<String, Optional<ContainerInstance>> instances,
    List<String> impaired,
    Function<String, Optional<TaskDefinition>> definitions,
    boolean hasScheduler) {

  public ClusterEvidence {
    impaired = List.copyOf(impaired);
  }

  /** What the agent of an instance has found wrong with its machine. */
  Optional<Diagnosis> impairment(String instance) {
    return instances
        .apply(instance)
        .map(ContainerInstance::impairment)
        .map(why ->
            Diagnosis.of(
                Diagnosis.Cause.LOST_AGENT,
                "Instance %s is impaired: %s"
                    .formatted(Phrases.shortId(instance), Phrases.sentence(why))));
  }

  boolean isDraining(String instance) {
    return instances
        .apply(instance)
        .filter(each -> each.status() == ContainerInstance.Status.DRAINING)
        .isPresent();
  }
}
