package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.TestedSystem;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code ordinal bench compare}: measures Ordinal and other stores in one run. */
@Command(
    name = "compare",
    mixinStandardHelpOptions = true,
    description = {
      "Measures Ordinal beside etcd, PostgreSQL and Valkey, on replicas that it starts.",
      "lab/bench/README.md says what the rows and figures mean."
    },
    footer = {
      "",
      "Exit codes: 0 measured, 1 an operation failed or a replica ended during a row, 2 wrong"
          + " arguments, 3 a system did not answer before the first row, 70 a fault of this"
          + " program."
    })
public final class CompareCommand implements Callable<Integer> {
  private static final int OK = 0;
  private static final int FAILED = 1;

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec spec;

  @Mixin private CompareOptions options = new CompareOptions();

  @Option(names = "--json", description = "Print the result as one JSON object.")
  private boolean json;

  @Override
  public Integer call() throws InterruptedException {
    List<TestedSystem> systems = systems();
    List<String> problems = options.problems(systems.stream().map(TestedSystem::name).toList());
    if (problems.isEmpty()) {
      problems =
          options.impossibleRows(
              systems.stream()
                  .collect(Collectors.toMap(TestedSystem::name, TestedSystem::workloads)));
    }
    if (!problems.isEmpty()) {
      throw new CommandLine.ParameterException(spec.commandLine(), String.join("; ", problems));
    }
    try (Comparison comparison = new Comparison(options, spec.commandLine().getErr())) {
      comparison.start(systems);
      ComparisonReport report = comparison.measure();
      PrintWriter out = spec.commandLine().getOut();
      out.println(
          json
              ? JsonMapper.builder().build().writeValueAsString(report)
              : ComparisonTable.of(report));
      out.flush();
      PrintWriter err = spec.commandLine().getErr();
      options.plot().ifPresent(file -> err.println(PlacementPlot.write(report.results(), file)));
      return report.hasFailures() ? FAILED : OK;
    }
  }

  /** Ordinal first, then what else is on the class path. */
  private static List<TestedSystem> systems() {
    List<TestedSystem> systems = new ArrayList<>();
    ServiceLoader.load(TestedSystem.class).forEach(systems::add);
    systems.sort(Comparator.comparing(TestedSystem::name));
    systems.addAll(0, List.of(new OrdinalSystem(), OrdinalSystem.untrained()));
    return systems;
  }
}
