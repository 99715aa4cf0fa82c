package dev.ordinal.cli.demo;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.Detection;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.demo.run.SchedulerSettings;
import dev.ordinal.demo.workload.BuiltInWorkload;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.demo.workload.WorkloadReader;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options of the demo. */
final class DemoOptions {
  private static final int REPLICAS_TO_LOSE_ONE = 3;
  private static final long SEED = 1;
  private static final int STORY_BATCH = 25;
  private static final int STORY_ALTERNATIVES = 3;

  @Within(min = 1, max = 7)
  @Option(
      names = "--replicas",
      paramLabel = "N",
      description = "Replicas, 1 to 7 (default: ${DEFAULT-VALUE}).")
  private int replicas = 3;

  @Within(min = 1, max = 64)
  @Option(
      names = "--schedulers",
      paramLabel = "N",
      description = "Schedulers, 1 to 64 (default: ${DEFAULT-VALUE}).")
  private int schedulers = 4;

  @Option(
      names = "--policy",
      paramLabel = "POLICY",
      description =
          "fullest-of-8, least-fragmented, random, first-fit or best-fit; with the last two all"
              + " schedulers want the same node, and conflict often. least-fragmented needs the"
              + " cluster manager (default: ${DEFAULT-VALUE}).")
  private String policy = "fullest-of-8";

  @Option(
      names = "--detection",
      paramLabel = "DETECTION",
      defaultValue = "resource",
      description =
          "What makes placements conflict: resource (the node lacks the capacity),"
              + " node (the node changed) or journal (anything changed); default:"
              + " ${DEFAULT-VALUE}.")
  private Detection detection = Detection.RESOURCE;

  @Option(
      names = "--commit",
      paramLabel = "MODE",
      defaultValue = "incremental",
      description =
          "incremental (place the tasks of a transaction that fit) or gang (all or none).")
  private CommitMode commit = CommitMode.INCREMENTAL;

  @Within(min = 1, max = 100)
  @Option(
      names = "--batch",
      paramLabel = "N",
      description =
          "Tasks in one transaction, 1 to 100 (default: ${DEFAULT-VALUE}). Without this option,"
              + " --alternatives, --json and --watch, the demo uses batches of 25 and 3"
              + " alternatives.")
  private int batch = 1;

  @Within(min = 1, max = 10)
  @Option(
      names = "--alternatives",
      paramLabel = "N",
      description =
          "Most nodes named for a task, 1 to 10: what the policy chose, then others in case of a"
              + " conflict over resources; the store takes the first that still fits"
              + " (default: ${DEFAULT-VALUE}).")
  private int alternatives = 1;

  @Within(min = 0)
  @Option(names = "--tasks", paramLabel = "N", description = "Place only the first N tasks.")
  private @Nullable Integer tasks;

  @Option(
      names = "--kill-leader",
      negatable = true,
      description =
          "Kill the leader half-way, and start it again. Default: with 3 replicas"
              + " or more, and without --json.")
  private @Nullable Boolean killLeader;

  @Option(
      names = "--qos",
      description =
          "Rank the tasks by their column qos: Guaranteed, LS, Burstable, BE."
              + " Once the cluster is full, waiting tasks preempt lower ones."
              + " It needs the cluster manager.")
  private boolean qos;

  @ArgGroup(exclusive = false)
  private @Nullable Files files;

  @Option(names = "--placements", paramLabel = "FILE", description = "Write placements as CSV.")
  private @Nullable Path placements;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Where the replicas keep their data. Default: a folder that is deleted again.")
  private @Nullable Path data;

  private static final class Files {
    @Option(names = "--nodes", paramLabel = "FILE", required = true, description = "Nodes as CSV.")
    private Path nodes = Path.of("");

    @Option(names = "--pods", paramLabel = "FILE", required = true, description = "Tasks as CSV.")
    private Path pods = Path.of("");
  }

  /** Uses batches and alternatives, unless {@code given} has one of these options. */
  void preferBatches(ParseResult given) {
    if (!given.hasMatchedOption("--batch") && !given.hasMatchedOption("--alternatives")) {
      batch = STORY_BATCH;
      alternatives = STORY_ALTERNATIVES;
    }
  }

  /** Throws {@link IllegalArgumentException} if an option is not allowed. */
  void check() {
    if (killsLeader(false) && replicas < REPLICAS_TO_LOSE_ONE) {
      throw new IllegalArgumentException(
          "--kill-leader needs at least %d replicas to survive the loss of one, was %d"
              .formatted(REPLICAS_TO_LOSE_ONE, replicas));
    }
    if (placements != null && !placements.resolveSibling(".").toFile().isDirectory()) {
      throw new IllegalArgumentException(
          "--placements must name a file in a folder that exists, was " + placements);
    }
    settings(0);
  }

  /** An option that was given, and that the schedulers on pools do not have. */
  Optional<String> needingEngine() {
    if (qos) {
      return Optional.of("--qos");
    }
    return DemoPolicy.named(policy) == DemoPolicy.LEAST_FRAGMENTED
        ? Optional.of("--policy " + policy)
        : Optional.empty();
  }

  int replicas() {
    return replicas;
  }

  int schedulers() {
    return schedulers;
  }

  /** {@code told}: whether the output is for people, not JSON. */
  boolean killsLeader(boolean told) {
    return killLeader == null ? told && replicas >= REPLICAS_TO_LOSE_ONE : killLeader;
  }

  @Nullable Path placements() {
    return placements;
  }

  @Nullable Path data() {
    return data;
  }

  PlacementWorkload workload() throws IOException {
    PlacementWorkload all;
    if (files == null) {
      all = qos ? BuiltInWorkload.loadWithQos() : BuiltInWorkload.load();
    } else {
      all =
          qos
              ? WorkloadReader.readWithQos(files.nodes, files.pods)
              : WorkloadReader.read(files.nodes, files.pods);
    }
    return tasks == null ? all : all.limitedTo(tasks);
  }

  List<SchedulerSettings> settings() {
    return IntStream.range(0, schedulers).mapToObj(this::settings).toList();
  }

  SchedulerSettings settings(int scheduler) {
    return new SchedulerSettings(
        "scheduler-" + (scheduler + 1),
        DemoPolicy.named(policy),
        new PlanShape(detection, commit, batch, alternatives),
        SEED + scheduler);
  }

  /** A one-line summary of the options. */
  String description() {
    return "%d replicas, %d schedulers, %s, detection %s, commit %s, batch %d, alternatives %d"
        .formatted(replicas, schedulers, policy, detection, commit, batch, alternatives)
        .toLowerCase(Locale.ROOT);
  }
}
