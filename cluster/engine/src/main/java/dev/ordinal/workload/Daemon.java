package dev.ordinal.workload;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.function.Function;
import java.util.stream.Stream;

/** A workload that wants one task on each instance that its rules allow. */
public record Daemon(Entitlement entitlement, Need need, Rules rules) {
  /** Skips a daemon with a malformed row, because it must not keep instances from registering. */
  static Stream<Daemon> read(
      Catalog seen, String definition, Function<TaskDefinition, Daemon> daemon) {
    return seen
        .documents()
        .unreadable()
        .tolerating(() -> String.valueOf(definition), () -> seen.definition(definition).map(daemon))
        .stream();
  }
}
