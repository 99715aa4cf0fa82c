package dev.ordinal.batch;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.program.ClusterOptions;
import java.time.InstantSource;
import java.util.function.Consumer;

/** The store and cluster of the jobs: a picocli mixin. */
final class JobsAt extends ClusterOptions {

  /** Calls {@code call} with the jobs. Always returns 0; errors are thrown. */
  int with(Consumer<Jobs> call) {
    try (ClusterStore clusters = ClusterStore.connect(addresses(), "ordinal")) {
      call.accept(new Jobs(clusters, InstantSource.system()));
      return 0;
    }
  }
}
