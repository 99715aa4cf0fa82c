package dev.ordinal.manager.diagnosis;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * What a diagnosis needs to know about the cluster.
 *
 * @param isConnected whether the agent of the instance with this ID is connected
 * @param definitions finds a task definition by its ARN
 * @param hasScheduler whether a service scheduler runs
 */
public record ClusterEvidence(
    Moment now,
    Predicate<String> isConnected,
    Function<String, Optional<TaskDefinition>> definitions,
    boolean hasScheduler) {}
