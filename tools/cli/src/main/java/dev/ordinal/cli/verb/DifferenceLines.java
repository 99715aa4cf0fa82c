package dev.ordinal.cli.verb;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.cli.print.Printer;
import dev.ordinal.cli.print.Shown;
import dev.ordinal.cli.undo.DifferenceCounts;
import dev.ordinal.cli.undo.KeyContent;
import dev.ordinal.cli.undo.KeyDifference;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Prints and counts differences: those of {@code diff}, and those of a dry run. */
final class DifferenceLines implements Consumer<KeyDifference> {
  private final Printer out;
  private final DifferenceCounts counts = new DifferenceCounts();

  DifferenceLines(Printer out) {
    this.out = out;
  }

  /** The JSON form of a difference. A side is absent if the key does not exist there. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Json(Shown.Bytes key, @Nullable Side before, @Nullable Side after) {}

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record Side(
      Shown.@Nullable Bytes value,
      @Nullable Counter counter,
      Shown.@Nullable PoolState pool,
      @Nullable List<Shown.Allocated> allocations,
      @Nullable Long lease,
      @Nullable Boolean timeToLive) {
    static @Nullable Side of(Key key, @Nullable KeyContent side) {
      if (side == null) {
        return null;
      }
      Shown.Entry row = Shown.Entry.of(key, side.stored(), 0);
      return new Side(
          row.value(),
          row.counter(),
          row.pool(),
          row.allocations(),
          side.hasLease() ? side.lease() : null,
          side.hasTimeToLive() ? true : null);
    }
  }

  /** Throws as {@link Printer#writeLine} does. */
  @Override
  public void accept(KeyDifference difference) {
    counts.count(difference);
    Key key = difference.key();
    if (out.isJson()) {
      Shown.Bytes shown = Shown.Bytes.of(key.toBytes());
      out.writeLine(
          Printer.json(
              new Json(
                  shown, Side.of(key, difference.before()), Side.of(key, difference.after()))));
      return;
    }
    if (difference.before() != null) {
      out.writeLine("- " + Shown.text(key) + " = " + text(difference.before()));
    }
    if (difference.after() != null) {
      out.writeLine("+ " + Shown.text(key) + " = " + text(difference.after()));
    }
  }

  private static String text(KeyContent side) {
    String content = Shown.text(side.stored());
    if (side.isPermanent()) {
      return content;
    }
    return content + (side.hasLease() ? "  (lease " + side.lease() + ")" : "  (time to live)");
  }

  /** Flushes the output, and returns what was printed. */
  DifferenceCounts finish() {
    out.flush();
    return counts;
  }
}
