package dev.ordinal.manager;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.program.ClusterOptions;
import dev.ordinal.terminal.Verb;
import picocli.CommandLine.Mixin;

/** A verb that works on one active cluster, directly in the store. */
abstract class StoreVerb extends Verb {
  @Mixin private ClusterOptions options = new ClusterOptions();

  /** Returns the exit code. */
  abstract int run(ClusterStore store, String cluster);

  @Override
  public final Integer call() {
    try (ClusterStore store = ClusterStore.connect(options.addresses(), "ordinal")) {
      return run(store, TaskSelection.activeCluster(store.latest(), options.cluster()));
    } finally {
      err().flush();
    }
  }
}
