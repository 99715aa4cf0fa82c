package dev.ordinal.experiment.scale;

import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.local.LocalCluster;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.json.JsonMapper;

/** {@code ordinal experiment c2m}: two million tasks through three replicas. */
@Command(
    name = "c2m",
    description =
        "Places two million tasks on 6,100 instances through three replicas on this"
            + " machine, in real time, and verifies the result: the input of HashiCorp's Two"
            + " Million Container Challenge. No task is started.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {"0:placed and verified", "1:not verified", "2:wrong arguments"})
public final class ScaleVerb extends Verb {
  private static final int REPLICAS = 3;
  private static final int NOT_VERIFIED = 1;

  @Within(min = 1, max = 10_000_000)
  @Option(
      names = "--jobs",
      paramLabel = "N",
      description = "Number of jobs, each one transaction; default is ${DEFAULT-VALUE}.")
  private int jobs = 2000;

  @Within(min = 1, max = 1_000)
  @Option(
      names = "--tasks",
      paramLabel = "N",
      description = "Tasks of each job, 1 to 1,000; default is ${DEFAULT-VALUE}.")
  private int tasks = 1000;

  @Within(min = 1, max = 100_000)
  @Option(
      names = "--instances",
      paramLabel = "N",
      description = "Instances, sized for 10 %% more tasks; default is ${DEFAULT-VALUE}.")
  private int instances = 6100;

  @Within(min = 1, max = 64)
  @Option(
      names = "--schedulers",
      paramLabel = "N",
      description = "Schedulers, 1 to 64; default is ${DEFAULT-VALUE}.")
  private int schedulers = 4;

  @Within(min = 1, max = 1_000)
  @Option(
      names = "--in-flight",
      paramLabel = "N",
      description = "Unanswered transactions of each scheduler; default is ${DEFAULT-VALUE}.")
  private int inFlight = 2;

  @Option(
      names = "--policy",
      paramLabel = "POLICY",
      defaultValue = "random",
      description =
          "random, fullest-of-8, first-fit, best-fit or least-fragmented;"
              + " default is ${DEFAULT-VALUE}.")
  private String policy = "";

  @Option(
      names = "--data",
      paramLabel = "FOLDER",
      description = "Data folder of the replicas; default is a temporary one.")
  private @Nullable Path data;

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws Exception {
    ScaleRun run = run();
    err()
        .printf(
            "%,d tasks for %,d instances, %,d schedulers%n",
            run.jobs().allTasks(), instances, schedulers);
    try (LocalCluster store = LocalCluster.start(REPLICAS, data)) {
      ScaleResult result = run.on(store.addresses(), err());
      out().println(json ? JsonMapper.shared().writeValueAsString(result) : result.text());
      return result.verified() ? 0 : NOT_VERIFIED;
    }
  }

  private ScaleRun run() {
    try {
      EqualJobs load = new EqualJobs(jobs, tasks, instances);
      return new ScaleRun(load, schedulers, inFlight, DemoPolicy.named(policy));
    } catch (IllegalArgumentException e) {
      throw usage(e.getMessage());
    }
  }
}
