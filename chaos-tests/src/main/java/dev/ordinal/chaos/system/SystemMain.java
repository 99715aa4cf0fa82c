package dev.ordinal.chaos.system;

import dev.ordinal.chaos.isolation.IsolationRun;
import dev.ordinal.simulation.SeedOptions;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import dev.ordinal.terminal.Verb;
import java.util.List;
import java.util.stream.LongStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The verb {@code sim system}: simulates whole systems, or replays one seed. */
@Command(
    name = "ordinal sim system",
    description =
        "Simulates a store with its clients in one thread for each seed, which determines"
            + " all events, and checks all answers to the clients.",
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:all histories are correct",
      "1:one is not; the replay command is printed",
      "2:wrong usage"
    })
public final class SystemMain extends Verb {
  private static final int WRONG = 1;
  private static final int PROGRESS_EVERY = 50;

  @Mixin private SeedOptions seeds = new SeedOptions(500);

  @Option(
      names = "--greedy",
      description = "Simulate greedy clients instead, and check how long a light one waits.")
  private boolean greedy;

  private SystemMain() {}

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return CommandLines.of(new SystemMain(), Failures.NONE_EXPECTED);
  }

  @Override
  public Integer call() {
    Long seed = seeds.replayed();
    if (greedy) {
      return seed == null ? sweepGreedy() : show(IsolationRun.of(seed, out()::println));
    }
    return seed == null ? sweep() : replay(seed);
  }

  private int sweepGreedy() {
    List<Integer> exits =
        LongStream.range(0, seeds.count())
            .parallel()
            .mapToObj(index -> show(IsolationRun.of(seeds.first() + index, null)))
            .toList();
    return exits.contains(WRONG) ? WRONG : 0;
  }

  private int show(IsolationRun run) {
    out().println(run.text());
    return run.wrong().isEmpty() ? 0 : WRONG;
  }

  private int sweep() {
    long start = System.nanoTime();
    SystemSweep sweep = SystemSweep.run(seeds.first(), seeds.count(), this::showProgress);
    err().println();
    out().print(sweep.text((System.nanoTime() - start) / 1e9));
    out().flush();
    return sweep.wrong().isEmpty() ? 0 : WRONG;
  }

  private void showProgress(long runs) {
    if (runs % PROGRESS_EVERY == 0) {
      showProgress(runs + " of " + seeds.count() + " seeds");
    }
  }

  private int replay(long replayed) {
    SystemRun run = SystemRun.of(replayed, out()::println);
    out().println(run.wrong().isEmpty() ? "the history is correct" : "WRONG " + run.wrong());
    return run.wrong().isEmpty() ? 0 : WRONG;
  }
}
