package dev.ordinal.chaos.campaign;

import com.google.common.base.Ascii;
import dev.ordinal.chaos.cluster.Processors;
import dev.ordinal.chaos.fault.Fault;
import dev.ordinal.common.Printable;
import dev.ordinal.local.Launcher;
import dev.ordinal.server.files.Folders;
import dev.ordinal.simulation.Revision;
import dev.ordinal.simulation.mutants.PlantedClasses;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Plants bugs in real replicas and clients, and counts the runs until each is found. A run is a
 * process of its own, so that its clients load the planted classes too.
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

  /** Returns how many of the bugs were not found. */
  int run(List<PlantedBug> bugs) throws IOException, InterruptedException {
    int survivors = 0;
    out.println("| planted bug | runs | first finding |\n|---|---|---|");
    for (PlantedBug bug : bugs) {
      survivors += isFound(bug) ? 0 : 1;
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
      Scenario scenario =
          new Scenario(seed + runs, NODES, CLIENTS, SECONDS, faults, testbed.words());
      noticed = complaints(scenario, patch).stream().filter(bug::isShownBy).findFirst().orElse("");
      runs++;
    }
    String what =
        noticed.isEmpty() ? "**nothing**" : Ascii.truncate(Printable.line(noticed), TEXT_MAX, "…");
    out.printf("| %s | %d | %s |%n", bug.mutant(), runs, what);
    Folders.delete(patch);
    return !noticed.isEmpty();
  }

  private static List<String> complaints(Scenario scenario, Path patch)
      throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("ordinal-chaos-");
    Path output = folder.resolve("output");
    Process run = command(scenario, patch, folder).redirectOutput(output.toFile()).start();
    try {
      int code = run.waitFor();
      List<RunSummary> reported = ReportFolder.read(folder);
      if (reported.isEmpty()) {
        throw new IOException(
            "the run %s ended with code %d and no report: %s"
                .formatted(scenario, code, Files.readString(output)));
      }
      return reported.getFirst().complaints();
    } finally {
      run.destroy();
      run.onExit().join();
      Folders.delete(folder);
    }
  }

  /** The run keeps its report and the data of its replicas in {@code folder}. */
  private static ProcessBuilder command(Scenario scenario, Path patch, Path folder) {
    List<String> arguments = new ArrayList<>(List.of("chaos", "--report", folder.toString()));
    arguments.addAll(List.of(scenario.toString().split(" ", -1)));
    ProcessBuilder command = new ProcessBuilder(Launcher.ofThisProgram().command(arguments));
    command.environment().put("ORDINAL_PATCH", patch.toString());
    command.environment().merge(Processors.VARIABLE, " -Djava.io.tmpdir=" + folder, String::concat);
    return command.redirectErrorStream(true);
  }
}
