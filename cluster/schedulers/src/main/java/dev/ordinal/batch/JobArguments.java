package dev.ordinal.batch;

import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.RetryRule;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.engine.work.Seconds;
import dev.ordinal.engine.work.WorkOptions;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.WorkOption;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Describes a job: a picocli mixin. */
final class JobArguments {
  @Parameters(index = "0", paramLabel = "JOB", description = "Its name.")
  private String name = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "DEFINITION",
      description = "FAMILY, FAMILY:REVISION or an ARN. Leave it out with --image.")
  private @Nullable String definition;

  @Parameters(
      index = "2..*",
      paramLabel = "COMMAND",
      description = "Replaces the definition's command; write it after -- if it has options.")
  private List<String> command = List.of();

  @Within(min = 1, max = JobRequest.COUNT_MAX)
  @Option(
      names = "--count",
      paramLabel = "N",
      description =
          "The number of tasks, at most " + JobRequest.COUNT_MAX + " (default: ${DEFAULT-VALUE}).")
  private int count = 1;

  @Option(
      names = "--gang",
      description =
          "Start all tasks together, or none. A gang has at most " + JobRequest.GANG_MAX + ".")
  private boolean gang;

  @Within(min = Long.MIN_VALUE)
  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "Jobs with a higher priority start first (default: ${DEFAULT-VALUE}).")
  private int priority = 0;

  @Option(
      names = "--precedence",
      paramLabel = "LEVEL",
      description =
          "Its rank among the tasks of all schedulers: 0 to 1000, or job, task, service or daemon"
              + " (default: ${DEFAULT-VALUE}).")
  private String precedence = "job";

  @Option(
      names = "--share",
      paramLabel = "NAME",
      description =
          "The share of the cluster that the job counts towards (default: ${DEFAULT-VALUE}).")
  private String share = Entitlement.DEFAULT_SHARE;

  @Within(min = 0)
  @Option(
      names = "--retries",
      paramLabel = "N",
      description =
          "How often a task is started again when it fails (default: ${DEFAULT-VALUE})."
              + " A preemption or a fault of its machine uses up none.")
  private int retries = 0;

  @Within(min = 0, max = JobRequest.DEADLINE_SECONDS_MAX)
  @Option(
      names = "--deadline",
      paramLabel = "SECONDS",
      converter = Grammar.LongSeconds.class,
      description = "Stop the job if it is not done after this time, such as 2h. Default: never.")
  private long deadlineSeconds = 0;

  @Within(min = 0)
  @Option(
      names = "--cpu",
      paramLabel = "UNITS",
      converter = Grammar.Cpu.class,
      description =
          "CPU for each task, such as 2cores. A core has 1024 units. Default: as defined.")
  private @Nullable Integer cpu;

  @Within(min = 1)
  @Option(
      names = "--memory",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description = "Memory for each task, such as 4g. Default: as defined.")
  private @Nullable Integer memory;

  @Option(
      names = "--gpus",
      paramLabel = "AMOUNT",
      description =
          "GPUs for each task, such as 2, or a share of one, such as 0.25. Default: as defined.")
  private @Nullable String gpus;

  @Option(
      names = "--gpu-model",
      paramLabel = "MODEL",
      split = "[,|]",
      splitSynopsisLabel = ",",
      description = "The acceptable GPU models. Default: as defined.")
  private List<String> gpuModels = new ArrayList<>();

  @Option(
      names = "--strategy",
      paramLabel = "NAME",
      description =
          "How instances are chosen: binpack:cpu, spread:FIELD, random"
              + " or least-fragmented. Default: "
              + TaskSettings.STRATEGY_USUAL
              + ", on an instance without free GPUs if possible.")
  private @Nullable String strategy;

  @Option(
      names = "--env",
      paramLabel = "NAME=VALUE",
      description = "An environment variable for each task.")
  private SortedMap<String, String> environment = new TreeMap<>();

  @Option(
      names = "--image",
      paramLabel = "IMAGE",
      description =
          "Run this image without a task definition; by default with 256 CPU units and 512 MiB.")
  private @Nullable String image;

  @Option(
      names = "--array",
      description = "Let each task fail alone. 'batch retry' runs those again.")
  private boolean array;

  @Within(min = 1, max = 255)
  @Option(
      names = "--retry-on",
      paramLabel = "CODE",
      split = ",",
      description = "Use the retries only for these exit codes.")
  private List<Integer> retryOn = new ArrayList<>();

  @Within(min = 1, max = 255)
  @Option(
      names = "--fail-on",
      paramLabel = "CODE",
      split = ",",
      description = "Use no retry for these exit codes.")
  private List<Integer> failOn = new ArrayList<>();

  @Option(
      names = "--tag",
      paramLabel = "KEY=VALUE",
      description = "A tag of the job. A custom scheduler can read it.")
  private SortedMap<String, String> tags = new TreeMap<>();

  private final Map<WorkOption, OptionSpec> workOptions = new EnumMap<>(WorkOption.class);

  /** Adds a flag for each {@link WorkOption}. */
  @Spec
  void addWorkOptions(CommandSpec mixin) {
    for (WorkOption option : WorkOption.values()) {
      OptionSpec.Builder flag = OptionSpec.builder(option.flag()).description(option.help());
      workOptions.put(
          option,
          switch (option.type()) {
            case SWITCH -> flag.type(boolean.class).initialValue(false).build();
            case NAME -> flag.type(String.class).paramLabel("NAME").build();
            case TIME ->
                flag.type(Duration.class).converters(new Grammar.Time()).paramLabel("TIME").build();
          });
    }
    workOptions.values().forEach(mixin::addOption);
  }

  String name() {
    return name;
  }

  /** Returns the request of a job with these dependencies; see {@link JobOptions#of}. */
  JobRequest request(String cluster, List<String> after, List<String> afterEach) {
    String named = image == null ? definition : ImageDefinitions.reference(image);
    if (named == null) {
      throw new IllegalArgumentException("name a task definition, or give --image");
    }
    List<String> words =
        image == null
            ? command
            : Stream.concat(Stream.ofNullable(definition), command.stream()).toList();
    WorkOptions options = WorkOptions.NONE;
    for (Map.Entry<WorkOption, OptionSpec> flag : workOptions.entrySet()) {
      Object value = flag.getValue().getValue();
      options =
          options.with(
              flag.getKey(),
              value instanceof Duration time ? Long.valueOf(Seconds.of(time)) : value);
    }
    return JobRequest.builder(cluster, named)
        .command(words)
        .count(count)
        .gang(gang)
        .priority(priority)
        .precedence(Precedence.parse(precedence))
        .share(share)
        .retries(retries)
        .deadlineSeconds(deadlineSeconds)
        .settings(new TaskSettings(cpu, memory, gpus, gpuModels, strategy, environment))
        .options(
            JobOptions.of(array, after, afterEach, RetryRule.ofCodes(retryOn, failOn)).tagged(tags))
        .build()
        .with(options);
  }
}
