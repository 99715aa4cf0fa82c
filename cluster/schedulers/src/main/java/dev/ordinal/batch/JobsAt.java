package dev.ordinal.batch;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.program.ClusterOptions;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/** The store and cluster of the jobs: a picocli mixin. */
final class JobsAt extends ClusterOptions {

  /** Calls {@code call} with the jobs. Always returns 0; errors are thrown. */
  int with(Consumer<Jobs> call) {
    return exitCode(jobs -> {
      call.accept(jobs);
      return 0;
    });
  }

  /** The same for a call that chooses the exit code. */
  int exitCode(ToIntFunction<Jobs> call) {
    try (OrdinalClient client = OrdinalClient.builder(addresses()).name("ordinal").build()) {
      return call.applyAsInt(new Jobs(new DirectStore(client), InstantSource.system()));
    }
  }
}
