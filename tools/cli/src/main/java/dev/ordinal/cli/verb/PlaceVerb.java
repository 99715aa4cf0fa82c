package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.client.Affinity;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.PlacementRequest;
import dev.ordinal.client.PlacementResult;
import dev.ordinal.client.PlacementWait;
import dev.ordinal.client.Placer;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.InterruptHook;
import dev.ordinal.terminal.Within;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal place}: one call of the store's placer. */
@Command(
    name = "place",
    description = "Places a task or a gang on the machines that fit.",
    footer = {
      "",
      "In a TEMPLATE, {machine} is the chosen machine's key, {name} is the rest of",
      "that key after its prefix, and {label:NAME} is the value of its label.",
      "The exit code is 1 if nothing was placed. Ctrl-C withdraws the call."
    })
public final class PlaceVerb extends StoreVerb {
  @Mixin private final TaskOptions task = new TaskOptions();

  @Option(
      names = "--machines",
      paramLabel = "PREFIX",
      description = "The pools under PREFIX are the machines (default: node/). Repeatable.")
  private List<String> prefixes = new ArrayList<>();

  @Within(min = 1, max = Placer.GANG_MAX)
  @Option(
      names = "--gang",
      paramLabel = "N",
      description = "Place N copies or none, with the keys KEY/0, KEY/1 and so on.")
  private @Nullable Integer copies;

  @Option(
      names = "--together",
      paramLabel = "LABEL",
      description = "All machines of the gang have the same value of LABEL.")
  private @Nullable String together;

  @Option(
      names = "--apart",
      paramLabel = "LABEL",
      description = "No two tasks of the gang have machines with the same value of LABEL.")
  private @Nullable String apart;

  @Option(names = "--same-machine", description = "The gang shares one machine.")
  private boolean isOnSameMachine;

  @Option(names = "--different-machines", description = "No two tasks of the gang share a machine.")
  private boolean isOnDifferentMachines;

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      description = "How long to wait for capacity. Default: not at all.")
  private Duration time = Duration.ZERO;

  @Within(min = Integer.MIN_VALUE, max = Integer.MAX_VALUE)
  @Option(
      names = "--priority",
      paramLabel = "N",
      description = "Calls with a higher priority get capacity first (default: ${DEFAULT-VALUE}).")
  private int priority;

  @Option(
      names = "--reserve",
      paramLabel = "PREFIX",
      description = "With --wait: reserve what is lacking, in rows under PREFIX.")
  private @Nullable String reservations;

  @Parameters(index = "0", paramLabel = "KEY", description = "The task's key, which must be new.")
  private String key = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "VALUE",
      description = "The value of its row. Default: empty.")
  private @Nullable String value;

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    List<PlacementRequest> tasks = tasks();
    Affinity affinity = affinity();
    PlacementWait wait = waiting();
    CompletableFuture<PlacementResult> call;
    try (Placer placer = client.placer(machines())) {
      call =
          affinity == null
              ? placer.placeGang(tasks, wait)
              : placer.placeGang(tasks, affinity, wait);
      PrintWriter err = spec().commandLine().getErr();
      try (var _ = new InterruptHook("ordinal place", false, err, () -> stop(placer, call))) {
        var _ = call.handle((_, _) -> true).join();
      }
    }
    return PlacementView.print(call, out);
  }

  private void stop(Placer placer, CompletableFuture<PlacementResult> call) {
    boolean isTooLate = !call.cancel(false) && !call.isCompletedExceptionally();
    store.say(
        "ordinal place: interrupted; " + (isTooLate ? call.resultNow() : "withdrawing the call"));
    placer.close();
  }

  private List<Key> machines() {
    if (prefixes.isEmpty()) {
      return List.of(Key.of("node/"));
    }
    return prefixes.contains("") ? List.of() : prefixes.stream().map(Key::of).toList();
  }

  private List<PlacementRequest> tasks() {
    if (copies == null) {
      return List.of(task.request(Key.of(key), value));
    }
    return IntStream.range(0, copies)
        .mapToObj(copy -> task.request(Key.of(key + "/" + copy), value))
        .toList();
  }

  private @Nullable Affinity affinity() {
    List<Affinity> given = new ArrayList<>();
    if (together != null) {
      given.add(Affinity.together(together));
    }
    if (apart != null) {
      given.add(Affinity.apart(apart));
    }
    if (isOnSameMachine) {
      given.add(Affinity.sameMachine());
    }
    if (isOnDifferentMachines) {
      given.add(Affinity.differentMachines());
    }
    if (given.size() > (copies == null ? 0 : 1)) {
      throw usage(
          "--together, --apart, --same-machine and --different-machines need --gang,"
              + " and exclude each other");
    }
    return given.isEmpty() ? null : given.getFirst();
  }

  private PlacementWait waiting() {
    if (time.isZero()) {
      if (reservations != null) {
        throw usage("--reserve needs --wait");
      }
      return PlacementWait.NONE.priority(priority);
    }
    PlacementWait wait = PlacementWait.upTo(time).priority(priority);
    return reservations == null ? wait : wait.reserving(Key.of(reservations));
  }
}
