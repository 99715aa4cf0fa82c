package dev.ordinal.backup;

import dev.ordinal.backup.restore.MomentFinder;
import dev.ordinal.backup.restore.RestorePoint;
import dev.ordinal.common.Printable;
import dev.ordinal.proto.store.v1.Effect;
import dev.ordinal.proto.store.v1.Record;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Shows an operator where a restore ends.
 *
 * @param last the last transaction that is restored; null if only a base has it
 * @param next the first one that is left out; null if the backup does not have it
 * @param end the last order ID of the backup
 */
record ChosenMoment(
    String event,
    long order,
    long base,
    String baseTime,
    @Nullable Summary last,
    @Nullable Summary next,
    long end) {

  static ChosenMoment of(RestorePoint point, MomentFinder finder, long end) {
    return new ChosenMoment(
        "chosen",
        point.order(),
        point.chain().base().order(),
        Output.time(point.chain().base().timeMillis()),
        finder.record(point.order()).map(Summary::of).orElse(null),
        finder.record(point.order() + 1).map(Summary::of).orElse(null),
        end);
  }

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add("chose order ID %,d, from the base at %,d (%s)".formatted(order, base, baseTime));
    if (last != null) {
      lines.add("  last restored:  " + last.text());
    }
    if (next != null) {
      lines.add("  first left out: " + next.text());
    } else if (order >= end) {
      lines.add("  the backup ends here");
    } else {
      lines.add("  the backup lacks the next transaction");
    }
    return String.join("\n", lines);
  }

  /** A transaction in a few words. */
  record Summary(
      long order,
      @Nullable String time,
      String caller,
      long written,
      long deleted,
      String firstKey) {
    private static final int KEY_SHOWN_MAX = 80;

    static Summary of(Record record) {
      long deleted = record.getEffectsList().stream().filter(Effect::hasDeleted).count();
      return new Summary(
          record.getOrder(),
          record.getTimeMillis() == 0 ? null : Output.time(record.getTimeMillis()),
          record.getCaller(),
          record.getEffectsCount() - deleted,
          deleted,
          record.getEffectsCount() == 0
              ? ""
              : Printable.of(record.getEffects(0).getKey().toByteArray()));
    }

    String text() {
      return "%,d%s%s %s"
          .formatted(
              order,
              time == null ? "" : " at " + time,
              caller.isEmpty() ? "" : " by " + Printable.of(caller),
              effects());
    }

    private String effects() {
      long keys = written + deleted;
      if (keys == 0) {
        return "changed no key";
      }
      String verb = written == 0 ? "deleted" : deleted == 0 ? "wrote" : "wrote or deleted";
      String key =
          firstKey.length() > KEY_SHOWN_MAX ? firstKey.substring(0, KEY_SHOWN_MAX) + "…" : firstKey;
      return verb + " " + key + (keys == 1 ? "" : " and " + Output.count(keys - 1, "more key"));
    }
  }
}
