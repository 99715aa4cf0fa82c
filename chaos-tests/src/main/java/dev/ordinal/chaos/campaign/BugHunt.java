package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.cluster.ChaosCluster;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.server.files.Folders;
import dev.ordinal.simulation.Revision;
import dev.ordinal.simulation.mutants.PlantedClasses;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Plants bugs in real replicas and counts the runs until each is found.
 *
 * @param sound where replicas without bugs run
 * @param seed of the first run of each hunt
 */
record BugHunt(Testbed sound, long seed, PrintWriter out) {
  /** If a bug survives this many runs, a fault or a check is missing. */
  static final int RUNS_MAX = 20;

  private static final int NODES = 3;
  private static final int CLIENTS = 8;
  private static final int SECONDS = 5;

  /** The maximum length of a finding in the table. */
  private static final int TEXT_MAX = 160;

  /** Tries all bugs whose names begin with {@code prefix}; returns how many were not found. */
  int run(String prefix) throws IOException, InterruptedException {
    int survivors = 0;
    out.println("| planted bug | runs | first finding |\n|---|---|---|");
    for (PlantedBug bug : PlantedBug.all()) {
      if (bug.mutant().name().startsWith(prefix)) {
        survivors += isFound(bug) ? 0 : 1;
      }
    }
    return survivors;
  }

  private boolean isFound(PlantedBug bug) throws IOException, InterruptedException {
    Path patch = Files.createTempDirectory("ordinal-planted-");
    PlantedClasses.write(bug.mutant(), Revision.checkout(), patch);
    Testbed testbed = sound.with(bug, patch);
    List<Fault> faults = bug.faults().stream().map(testbed.faults()::named).toList();
    String noticed = "";
    int runs = 0;
    while (noticed.isEmpty() && runs < RUNS_MAX) {
      noticed = run(bug, new Scenario(seed + runs, NODES, CLIENTS, SECONDS, faults), testbed);
      runs++;
    }
    String what =
        noticed.isEmpty()
            ? "**nothing**"
            : noticed.substring(0, Math.min(TEXT_MAX, noticed.length())) + " …";
    out.printf("| %s | %d | %s |%n", bug.mutant(), runs, what);
    Folders.delete(patch);
    return !noticed.isEmpty();
  }

  /** The first finding that shows {@code bug}; empty if there is none. */
  private static String run(PlantedBug bug, Scenario scenario, Testbed testbed)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("ordinal-chaos-");
    try (ChaosCluster cluster = testbed.start(scenario, folder)) {
      RunResult result = ChaosRun.run(scenario, cluster, _ -> {});
      return result.wrong().stream().filter(bug::isShownBy).findFirst().orElse("");
    } finally {
      Folders.delete(folder);
    }
  }
}
