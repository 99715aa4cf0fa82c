package dev.ordinal.cli.extension;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.run.Schedulers;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.local.LocalConsole;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import picocli.CommandLine;

/**
 * What the cluster manager adds to the command line of the store. It is loaded as a service, so the
 * store is built and shipped without it.
 */
public interface ClusterExtension {
  /** The archive that has the extension. */
  String PACKAGE = "the archive ordinal";

  /** The commands that the launcher starts as programs of the cluster manager. */
  List<String> commands();

  /** Returns new options for {@code access grant} and {@code access revoke}. */
  RightOptions rightOptions();

  /**
   * Starts a console with the pages of clusters, on loopback and without a login.
   *
   * @param port it takes any free one if this is 0 or in use
   */
  LocalConsole console(List<String> store, int port);

  /** Returns the command {@code console} with the pages and options for clusters. */
  CommandLine consoleCommand();

  /**
   * Returns schedulers for the demo that use the cluster manager's engine and records.
   *
   * @param isWatched whether they publish their statistics for the console
   */
  Schedulers schedulers(
      OrdinalClient client,
      PlacementWorkload workload,
      List<SchedulerSettings> settings,
      boolean isWatched);

  /** Empty in the archive {@code ordinal-store}. */
  static Optional<ClusterExtension> installed() {
    return ServiceLoader.load(ClusterExtension.class).findFirst();
  }

  /** Throws {@link IllegalArgumentException} that names {@code option} if it is not installed. */
  static ClusterExtension neededBy(String option) {
    return installed()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s needs the cluster manager, which is not installed; it comes with %s"
                    .formatted(option, PACKAGE)));
  }
}
