package dev.ordinal.bench.compare;

import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Scenario;
import dev.ordinal.bench.system.BenchRow;
import dev.ordinal.demo.workload.BuiltInWorkload;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.WorkloadReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What the rows of schedulers place, and by which policy. */
final class ScenarioOptions {
  /**
   * A task lives for as many placements as the cluster holds tasks. On the openb trace, this factor
   * makes that about 240,000.
   */
  private static final int LONG_LIVED_NODE_FACTOR = 32;

  @Option(
      names = "--own-nodes",
      description = "Each scheduler tries its own part of the nodes first, on every system.")
  private boolean ownNodes;

  @Option(
      names = "--both-policies",
      description = "Measure each row of schedulers with --own-nodes, and then without.")
  private boolean bothPolicies;

  @Option(
      names = "--nodes",
      paramLabel = "FILE",
      description = "Nodes as CSV, as for demo (default: those of the openb trace).")
  private @Nullable Path nodes;

  @Option(
      names = "--pods",
      paramLabel = "FILE",
      description = "Tasks as CSV, as for demo (default: those of the openb trace).")
  private @Nullable Path pods;

  private @Nullable ClusterTrace trace;

  /** Reads the files. Returns what is wrong, in words. */
  List<String> problems(List<BenchRow> rows) {
    if (rows.stream().noneMatch(BenchRow::places) && (bothPolicies || !notes().isEmpty())) {
      return List.of(
          "--own-nodes, --both-policies, --nodes and --pods need a row of schedulers in --rows");
    }
    if (ownNodes && bothPolicies) {
      return List.of("--own-nodes and --both-policies exclude each other");
    }
    if ((ownNodes || bothPolicies) && rows.stream().anyMatch(BenchRow::callsPlacer)) {
      return List.of(
          "callers own no nodes: measure placer-* without --own-nodes and --both-policies");
    }
    try {
      return trace().hasWork()
          ? List.of()
          : List.of("no task of --pods needs resources that a node has");
    } catch (UncheckedIOException e) {
      return List.of(String.valueOf(e.getMessage()));
    }
  }

  /** For each policy to measure, whether it has own nodes. A single scheduler owns all nodes. */
  List<Boolean> policies(int schedulers) {
    return bothPolicies && schedulers > 1 ? List.of(true, false) : List.of(ownNodes);
  }

  Scenario scenario(BenchRow row, boolean withOwnNodes) {
    return new Scenario(
        row == BenchRow.LONG_LIVED ? trace().withNodesTimes(LONG_LIVED_NODE_FACTOR) : trace(),
        withOwnNodes);
  }

  private ClusterTrace trace() {
    if (trace == null) {
      trace = ClusterTrace.of(workload());
    }
    return trace;
  }

  private PlacementWorkload workload() {
    PlacementWorkload builtIn = BuiltInWorkload.load();
    try {
      return new PlacementWorkload(
          nodes == null ? builtIn.cluster() : WorkloadReader.readNodes(nodes),
          pods == null ? builtIn.tasks() : WorkloadReader.readTasks(pods, (task, _) -> task));
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** How it differs from the default, for the report. */
  List<String> notes() {
    List<String> notes = new ArrayList<>();
    if (ownNodes) {
      notes.add("each scheduler tries its own nodes first");
    }
    if (nodes != null) {
      notes.add("the nodes are those of " + nodes.getFileName());
    }
    if (pods != null) {
      notes.add("the tasks are those of " + pods.getFileName());
    }
    return notes;
  }
}
