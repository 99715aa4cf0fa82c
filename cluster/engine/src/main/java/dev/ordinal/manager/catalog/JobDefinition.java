package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.TaskDefinition;

/**
 * Holds the request by which the API of AWS Batch has registered a task definition. It is deleted
 * with that definition.
 */
@Internal
public record JobDefinition(Kept sent) {
  public static final Shelf<JobDefinition> SHELF =
      new Shelf<>("job-definitions", JobDefinition.class);

  /** Returns the name of the row for a task definition. */
  public static String row(TaskDefinition definition) {
    return definition.family() + "." + definition.revision();
  }
}
