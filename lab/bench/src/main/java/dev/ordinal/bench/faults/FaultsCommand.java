package dev.ordinal.bench.faults;

import dev.ordinal.bench.faults.NeighbourTrial.Round;
import dev.ordinal.bench.system.OrdinalSystem;
import dev.ordinal.bench.system.ProgramMissing;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** {@code ordinal bench faults}: measures the pauses of Ordinal and etcd. */
@Command(
    name = "faults",
    mixinStandardHelpOptions = true,
    description = {
      "Measures how long writes and subscribers of Ordinal and etcd pause under faults that last,"
          + " and beside greedy neighbours.",
      "It needs Linux 5.19 or newer, iproute2 and nftables, and root or user namespaces."
    },
    footer = {
      "",
      "Exit codes: 0 measured, 1 Ordinal did not recover or lost the probe's lease, 2 wrong"
          + " arguments, 3 a system did not answer before a fault, 70 a fault of this program."
    })
public final class FaultsCommand implements Callable<Integer> {
  private static final int OK = 0;
  private static final int HARMED = 1;
  private static final List<Row> ROWS =
      Stream.<Row>concat(Stream.of(LastingFault.values()), Stream.of(Neighbour.values())).toList();

  @SuppressWarnings("NullAway.Init") // picocli sets it before call()
  @Spec
  private CommandSpec spec;

  @Option(
      names = "--systems",
      split = ",",
      paramLabel = "SYSTEM",
      defaultValue = "ordinal,etcd",
      description = "Systems to measure (default: ${DEFAULT-VALUE}).")
  private List<String> systems = List.of();

  @Option(
      names = "--rows",
      split = ",",
      paramLabel = "ROW",
      completionCandidates = RowIds.class,
      description = "Faults and neighbours to measure (default: all): ${COMPLETION-CANDIDATES}.")
  private List<String> rows = List.of();

  @Within(min = 1, max = 100)
  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Repeat each row, and print the median (default: ${DEFAULT-VALUE}).")
  private int rounds = 1;

  @Within(min = 1, max = 3_600)
  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description =
          "Watch each fault for at least this long. Neighbours without a natural end work"
              + " twice as long (default: ${DEFAULT-VALUE}).")
  private int seconds = 8;

  @Within(min = 1, max = 3_600)
  @Option(
      names = "--limit",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description =
          "Give up this long after the fault, or after the neighbours' work (default:"
              + " ${DEFAULT-VALUE}).")
  private int limit = 30;

  @Within(min = 1, max = 1_000)
  @Option(
      names = "--divide",
      paramLabel = "N",
      description =
          "Divide the neighbours' clients, transactions and leases by this number (default:"
              + " ${DEFAULT-VALUE}).")
  private int divide = 1;

  @Option(
      names = "--etcd",
      paramLabel = "PATH",
      description = "The program etcd, 3.5 or newer (default: the one on the PATH).")
  private @Nullable Path etcd;

  @Option(
      names = "--json",
      description = "Print all rounds as one JSON object. A pause without end is \"Infinity\".")
  private boolean json;

  /** For the help. */
  static final class RowIds implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return ROWS.stream().map(Row::id).iterator();
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (limit <= seconds) {
      throw usage(
          "--limit must exceed --seconds, but they are %d and %d".formatted(limit, seconds));
    }
    List<Row> chosen = rows.isEmpty() ? ROWS : choose("row", rows, ROWS, Row::id);
    List<FaultedStore> stores = choose("system", systems, FaultedStore.all(), FaultedStore::name);
    List<String> versions = stores.stream().map(this::locate).toList();
    if (!PrivateNetwork.isEntered()) {
      return PrivateNetwork.runInside(spec.root().commandLine().getParseResult().originalArgs());
    }
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter table = json ? spec.commandLine().getErr() : out;
    table.printf("The longest pauses of %s:%n", String.join(" and ", versions));
    Report report =
        new Report(
            versions,
            measureFaults(stores, only(LastingFault.class, chosen), table),
            measureNeighbours(stores, only(Neighbour.class, chosen), table));
    if (json) {
      out.println(JsonMapper.shared().writeValueAsString(report));
      out.flush();
    }
    return report.isOrdinalHarmed() ? HARMED : OK;
  }

  private static <T extends Row> List<T> only(Class<T> kind, List<Row> rows) {
    return rows.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private record Report(
      List<String> versions, List<Result<Pause>> results, List<Result<Round>> neighbours) {
    private boolean isOrdinalHarmed() {
      return ofOrdinal(results).anyMatch(pause -> !pause.hasEnded())
          || ofOrdinal(neighbours)
              .map(Round::probe)
              .anyMatch(probe -> !probe.pause().hasEnded() || !probe.leaseHeld());
    }

    private static <T> Stream<T> ofOrdinal(List<Result<T>> results) {
      return results.stream()
          .filter(result -> result.system().equals(OrdinalSystem.NAME))
          .flatMap(result -> result.rounds().stream());
    }
  }

  private record Result<T>(String row, String system, List<T> rounds) {}

  /** Prints each row as soon as it is measured. */
  private List<Result<Pause>> measureFaults(
      List<FaultedStore> stores, List<LastingFault> faults, PrintWriter out)
      throws IOException, InterruptedException {
    FaultTrial trial = new FaultTrial(Duration.ofSeconds(seconds), Duration.ofSeconds(limit));
    PauseTable table = new PauseTable(systems, trial.limit());
    if (!faults.isEmpty()) {
      out.printf("%n%s%n", table.header()).flush();
    }
    List<Result<Pause>> results = new ArrayList<>();
    for (LastingFault fault : faults) {
      List<Pause> medians = new ArrayList<>();
      for (FaultedStore store : stores) {
        results.add(repeat(fault, store, () -> trial.measure(store, fault)));
        medians.add(Pause.median(results.getLast().rounds()));
      }
      out.printf("%s%n", table.row(fault, medians)).flush();
    }
    return results;
  }

  private List<Result<Round>> measureNeighbours(
      List<FaultedStore> stores, List<Neighbour> neighbours, PrintWriter out)
      throws IOException, InterruptedException {
    NeighbourTrial trial =
        new NeighbourTrial(Duration.ofSeconds(seconds), Duration.ofSeconds(limit), divide);
    if (!neighbours.isEmpty()) {
      out.printf("%n%s%n", NeighbourTable.HEADER).flush();
    }
    List<Result<Round>> results = new ArrayList<>();
    for (Neighbour row : neighbours) {
      SequencedMap<String, Round> medians = new LinkedHashMap<>();
      for (FaultedStore store : stores) {
        results.add(repeat(row, store, () -> trial.measure(store, row)));
        medians.put(store.name(), Round.median(results.getLast().rounds()));
      }
      out.printf("%s%n", NeighbourTable.lines(row, medians)).flush();
    }
    return results;
  }

  private interface Trial<T> {
    T measure() throws IOException, InterruptedException;
  }

  private <T> Result<T> repeat(Row row, FaultedStore store, Trial<T> trial)
      throws IOException, InterruptedException {
    List<T> measured = new ArrayList<>();
    while (measured.size() < rounds) {
      measured.add(trial.measure());
    }
    return new Result<>(row.id(), store.name(), measured);
  }

  private String locate(FaultedStore store) {
    try {
      return store.name() + " " + store.locate(etcd);
    } catch (ProgramMissing missing) {
      throw usage(missing.getMessage() + ". --systems ordinal measures Ordinal alone");
    }
  }

  private <T> List<T> choose(String kind, List<String> names, List<T> all, Function<T, String> id) {
    List<String> ids = all.stream().map(id).toList();
    for (String name : names) {
      if (!ids.contains(name)) {
        throw usage(
            "there is no %s %s; choose from %s".formatted(kind, name, String.join(", ", ids)));
      }
    }
    return names.stream().map(name -> all.get(ids.indexOf(name))).toList();
  }

  private ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), message);
  }
}
