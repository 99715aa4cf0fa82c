package dev.ordinal.cli.verb;

import dev.ordinal.cli.ExitCode;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.undo.DifferenceCounts;
import dev.ordinal.cli.undo.GuardedWriter;
import dev.ordinal.cli.undo.KeyDifference;
import dev.ordinal.cli.undo.PoolChanges;
import java.io.IOException;
import java.util.function.Consumer;

/** Applies the differences of {@code revert} or {@code import}, and prints the result. */
final class Applying {
  private final Store store;
  private final Printer out;
  private final GuardedWriter writer;
  private final PoolChanges pools;

  /** Finds differences, and passes them to {@code each}. */
  interface Differences {
    void find(Consumer<KeyDifference> each) throws IOException;
  }

  /** The JSON form of the result. {@code order} is that of the last transaction; 0 for none. */
  private record Result(
      boolean complete, long added, long changed, long deleted, long transactions, long order) {}

  Applying(Store store, Printer out, GuardedWriter writer, PoolChanges pools) {
    this.store = store;
    this.out = out;
    this.writer = writer;
    this.pools = pools;
  }

  /** Prints the differences, and changes nothing. */
  ExitCode dryRun(Differences differences) throws IOException {
    DifferenceLines lines = new DifferenceLines(out);
    try {
      differences.find(lines.andThen(pools.holdingBack(_ -> {})));
      store.say("dry run, nothing was written: " + lines.finish());
      pools.check();
      return ExitCode.OK;
    } catch (GuardedWriter.Stopped stopped) {
      store.say("it would be refused: " + stopped.getMessage());
      return ExitCode.REFUSED;
    }
  }

  /** {@code again} says how to continue after a failure. */
  ExitCode apply(Differences differences, String again) throws IOException {
    try {
      differences.find(pools.holdingBack(writer::add));
      pools.writeTo(writer);
      writer.flush();
    } catch (GuardedWriter.Stopped stopped) {
      store.say(
          stopped.outcome().map(Committing::text).orElse(String.valueOf(stopped.getMessage())));
      print(false);
      store.say(again);
      return stopped.outcome().map(Committing::exitCode).orElse(ExitCode.REFUSED);
    } catch (IOException | RuntimeException failure) {
      if (writer.transactions() > 0) {
        print(false);
        store.say(again);
      }
      throw failure;
    }
    print(true);
    return ExitCode.OK;
  }

  private void print(boolean complete) {
    DifferenceCounts counts = writer.written();
    long transactions = writer.transactions();
    long order = writer.last().value();
    out.print(
        new Result(
            complete, counts.added(), counts.changed(), counts.deleted(), transactions, order),
        () -> {
          if (transactions == 0) {
            return complete ? "nothing to change" : "stopped before the first commit";
          }
          String where =
              transactions == 1
                  ? "committed at order ID %,d".formatted(order)
                  : "committed in %,d transactions through order ID %,d"
                      .formatted(transactions, order);
          return (complete ? "" : "stopped, a part is ") + where + ": " + counts;
        });
  }
}
