package dev.ordinal.bench.faults;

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
import java.util.List;
import java.util.ServiceLoader;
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

/** {@code ordinal bench faults}: measures the pauses of Ordinal and etcd under lasting faults. */
@Command(
    name = "faults",
    mixinStandardHelpOptions = true,
    description = {
      "Measures how long writes and subscribers of Ordinal and etcd pause under faults that last.",
      "It needs Linux 5.19 or newer, iproute2 and nftables, and root or user namespaces."
    },
    footer = {
      "",
      "Exit codes: 0 measured, 1 Ordinal did not recover from a fault, 2 wrong arguments, 3 a"
          + " system did not answer before a fault, 70 a fault of this program."
    })
public final class FaultsCommand implements Callable<Integer> {
  private static final int OK = 0;
  private static final int STUCK = 1;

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
      description = "Faults to measure (default: all): ${COMPLETION-CANDIDATES}.")
  private List<String> rows = List.of();

  @Within(min = 1, max = 100)
  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Repeat each fault, and print the median (default: ${DEFAULT-VALUE}).")
  private int rounds = 1;

  @Within(min = 1, max = 3_600)
  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "Watch each fault for at least this long (default: ${DEFAULT-VALUE}).")
  private int seconds = 8;

  @Within(min = 1, max = 3_600)
  @Option(
      names = "--limit",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "Give up this long after the fault (default: ${DEFAULT-VALUE}).")
  private int limit = 30;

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
      return Stream.of(LastingFault.values()).map(LastingFault::id).iterator();
    }
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (limit <= seconds) {
      throw usage(
          "--limit must exceed --seconds, but they are %d and %d".formatted(limit, seconds));
    }
    List<LastingFault> all = List.of(LastingFault.values());
    List<LastingFault> faults = rows.isEmpty() ? all : choose("row", rows, all, LastingFault::id);
    List<FaultedStore> known = new ArrayList<>(List.of(new FaultedOrdinal()));
    ServiceLoader.load(FaultedStore.class).forEach(known::add);
    List<FaultedStore> stores = choose("system", systems, known, FaultedStore::name);
    List<String> versions = stores.stream().map(this::locate).toList();
    if (!PrivateNetwork.isEntered()) {
      return PrivateNetwork.runInside(spec.root().commandLine().getParseResult().originalArgs());
    }
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter table = json ? spec.commandLine().getErr() : out;
    table.printf("The longest pauses of %s:%n%n", String.join(" and ", versions));
    List<Result> results = measure(stores, faults, table);
    if (json) {
      out.println(JsonMapper.shared().writeValueAsString(new Report(versions, results)));
      out.flush();
    }
    return results.stream().anyMatch(Result::isOrdinalStuck) ? STUCK : OK;
  }

  private record Report(List<String> versions, List<Result> results) {}

  private record Result(String row, String system, List<Pause> rounds) {
    private boolean isOrdinalStuck() {
      return system.equals(OrdinalSystem.NAME) && !rounds.stream().allMatch(Pause::hasEnded);
    }
  }

  /** Prints each row as soon as it is measured. */
  private List<Result> measure(
      List<FaultedStore> stores, List<LastingFault> faults, PrintWriter out)
      throws IOException, InterruptedException {
    FaultTrial trial = new FaultTrial(Duration.ofSeconds(seconds), Duration.ofSeconds(limit));
    PauseTable table = new PauseTable(systems, trial.limit());
    out.println(table.header());
    out.flush();
    List<Result> results = new ArrayList<>();
    for (LastingFault fault : faults) {
      List<Pause> medians = new ArrayList<>();
      for (FaultedStore store : stores) {
        results.add(new Result(fault.id(), store.name(), repeat(trial, store, fault)));
        medians.add(Pause.median(results.getLast().rounds()));
      }
      out.println(table.row(fault, medians));
      out.flush();
    }
    return results;
  }

  private List<Pause> repeat(FaultTrial trial, FaultedStore store, LastingFault fault)
      throws IOException, InterruptedException {
    List<Pause> pauses = new ArrayList<>();
    while (pauses.size() < rounds) {
      pauses.add(trial.measure(store, fault));
    }
    return pauses;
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
