package dev.ordinal.chaos.system;

import dev.ordinal.simulation.SeedOptions;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Failures;
import dev.ordinal.terminal.Verb;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
    return seed == null ? sweep() : replay(seed);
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
