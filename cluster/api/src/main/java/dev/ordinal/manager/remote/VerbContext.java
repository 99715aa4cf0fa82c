package dev.ordinal.manager.remote;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Clusters;
import dev.ordinal.manager.history.RefusalLog;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Holds what a {@link ClusterVerb} works with, in its own process or in a manager.
 *
 * @param mirror loads the live state of all clusters, unless a manager has it
 * @param rights the verb must check them
 * @param input what {@link ClusterVerb#input} has opened at the caller
 * @param manager empty in the caller's process
 */
public record VerbContext(
    Clusters store,
    Supplier<ClusterStore> mirror,
    Rights rights,
    InputStream input,
    Optional<InManager> manager) {
  /** Holds the manager's key file for secrets, and whether the caller is still connected. */
  public record InManager(
      Optional<Path> secretKey, BooleanSupplier hasCaller, RefusalLog refusals) {}

  public boolean hasCaller() {
    return manager.map(each -> each.hasCaller.getAsBoolean()).orElse(true);
  }
}
