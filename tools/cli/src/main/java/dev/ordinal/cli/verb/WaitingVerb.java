package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown.Bytes;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.admin.WaitingCall;
import dev.ordinal.client.admin.WaitingCalls;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Extent;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal waiting}: the calls that wait in the store's placer. */
@Command(name = "waiting", description = "Shows who waits for capacity, in which order, and why.")
public final class WaitingVerb extends StoreVerb {
  @Within(min = 1, max = WaitingCalls.LIMIT_MAX)
  @Option(
      names = "--limit",
      paramLabel = "N",
      description =
          "The most calls to show (default: ${DEFAULT-VALUE} on a terminal, otherwise "
              + WaitingCalls.LIMIT_MAX
              + ").")
  private int limit = 100;

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "Only calls whose first task's key has this prefix. Default: all.")
  private String prefix = "";

  /** The JSON form of a call. */
  private record Shown(
      long position,
      Bytes key,
      int tasks,
      int priority,
      String caller,
      long waitedMillis,
      long remainingMillis,
      String lacks,
      List<Bytes> reserved) {
    static Shown of(WaitingCall call) {
      return new Shown(
          call.position(),
          Bytes.of(call.key().toBytes()),
          call.tasks(),
          call.priority(),
          call.caller(),
          call.waited().toMillis(),
          call.remaining().toMillis(),
          call.lacks(),
          call.reserved().stream().map(pool -> Bytes.of(pool.toBytes())).toList());
    }
  }

  @Override
  ExitCode run(OrdinalClient client, Printer out) {
    int most =
        (int)
            Math.min(
                Extent.of(out.isJson()).limit(spec(), "--limit", limit), WaitingCalls.LIMIT_MAX);
    WaitingCalls waiting =
        client.admin().waitingCalls(prefix.isEmpty() ? null : Key.of(prefix), most);
    List<WaitingCall> calls = waiting.calls();
    if (out.isJson()) {
      calls.forEach(call -> out.writeLine(Printer.json(Shown.of(call))));
    } else if (!calls.isEmpty()) {
      out.writeLine(table(calls).text());
    }
    out.flush();
    if (waiting.total() == 0) {
      store.say("no call waits" + (prefix.isEmpty() ? "" : " for a task under " + Key.of(prefix)));
    } else if (waiting.total() > calls.size()) {
      String remedy = most < WaitingCalls.LIMIT_MAX ? "raise --limit or give" : "give";
      store.say(
          "these are the first %,d of %,d calls; %s a longer PREFIX"
              .formatted(calls.size(), waiting.total(), remedy));
    }
    return ExitCode.OK;
  }

  private static Table table(List<WaitingCall> calls) {
    Table table =
        new Table(
            "POSITION",
            "KEY",
            "TASKS",
            "PRIORITY",
            "CALLER",
            "WAITED",
            "LEFT",
            "RESERVED",
            "LACKS");
    for (WaitingCall call : calls) {
      table.row(
          call.position(),
          call.key(),
          call.tasks(),
          call.priority(),
          orDash(call.caller()),
          text(call.waited()),
          text(call.remaining()),
          orDash(call.reserved().stream().map(Key::toString).collect(Collectors.joining(","))),
          call.lacks());
    }
    return table;
  }

  private static String text(Duration time) {
    return Durations.text(time.truncatedTo(ChronoUnit.SECONDS));
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
