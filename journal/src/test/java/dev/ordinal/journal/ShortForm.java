package dev.ordinal.journal;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Mode;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Policy;
import dev.ordinal.journal.transaction.ReadKey;
import dev.ordinal.journal.transaction.ReadRange;
import dev.ordinal.journal.transaction.Snapshot;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.List;

/**
 * A transaction as docs/concepts/transactions.md writes it: {@code POLICY or MODE: group; group}, a
 * group being {@code alternative or alternative} and an alternative {@code step, step}.
 */
final class ShortForm {
  private final Snapshot snapshot;
  private final List<ReadKey> readKeys = new ArrayList<>();
  private final List<ReadRange> readRanges = new ArrayList<>();
  private final List<Guard> guards = new ArrayList<>();
  private final List<Operation> operations = new ArrayList<>();

  private ShortForm(Snapshot snapshot) {
    this.snapshot = snapshot;
  }

  static Transaction parse(String text, Snapshot snapshot, Origin origin) {
    int colon = text.indexOf(": ");
    String kind = text.substring(0, Math.max(colon, 0));
    Mode mode =
        switch (kind) {
          case "JOURNAL" -> Mode.JOURNAL;
          case "AFTER_PREVIOUS" -> Mode.AFTER_PREVIOUS;
          default -> Mode.KEYS;
        };
    Policy policy =
        switch (kind.split(" ", -1)[0]) {
          case "INCREMENTAL" -> Policy.INCREMENTAL;
          case "AT_LEAST" -> new Policy.AtLeast(Integer.parseInt(kind.split(" ", -1)[1]));
          case "", "ALL", "JOURNAL", "AFTER_PREVIOUS" -> Policy.ALL;
          default -> throw new IllegalArgumentException("neither a policy nor a mode: " + kind);
        };
    String groups = colon < 0 ? text : text.substring(colon + 2);
    return new Transaction(
        origin,
        mode == Mode.AFTER_PREVIOUS ? null : snapshot,
        mode,
        policy,
        List.of(groups.split("; ", -1)).stream()
            .map(group -> new ShortForm(snapshot).group(group))
            .toList(),
        List.of());
  }

  private Group group(String text) {
    List<Alternative> alternatives = new ArrayList<>();
    for (String alternative : text.split(" or ", -1)) {
      guards.clear();
      operations.clear();
      for (String step : alternative.split(", ", -1)) {
        add(step.split(" ", -1));
      }
      alternatives.add(new Alternative(guards, operations));
    }
    return new Group(readKeys, readRanges, List.of(), alternatives);
  }

  private void add(String... words) {
    Key key = Key.of(words[words[0].equals("blind") ? 2 : 1]);
    switch (words[0]) {
      case "read" -> readKeys.add(new ReadKey(key, snapshot.order()));
      case "scan" -> readRanges.add(new ReadRange(prefix(words[1]), snapshot.order()));
      case "if" -> guards.add(new Guard.ValueEquals(key, Value.of(words[3])));
      case "put" -> operations.add(new Operation.Put(key, Value.of(words[2]), false));
      case "blind" -> operations.add(new Operation.Put(key, Value.of(words[3]), true));
      case "add" -> operations.add(new Operation.Add(key, Long.parseLong(words[2])));
      default -> throw new IllegalArgumentException("not a step: " + String.join(" ", words));
    }
  }

  /** All keys under {@code prefix}, which ends with a slash. */
  private static KeyRange prefix(String prefix) {
    String end = prefix.substring(0, prefix.length() - 1) + (char) ('/' + 1);
    return new KeyRange(Key.of(prefix), Key.of(end));
  }
}
