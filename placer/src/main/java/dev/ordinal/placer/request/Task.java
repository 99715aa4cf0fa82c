package dev.ordinal.placer.request;

import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Value;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * One task of a call.
 *
 * @param key must not exist. The row has this key, or holds it as an exclusive name
 * @param writes guards that must hold, and operations that commit with the placement
 * @param preferred the machines to try first
 */
public record Task(Key key, NewRow row, Needs needs, Alternative writes, List<Key> preferred) {
  public static final Alternative NO_WRITES = new Alternative(List.of(), List.of());

  private static final int PREFERRED_MAX = 64;

  public Task {
    needs = needs.requiring(row.labels());
    preferred = List.copyOf(preferred);
    require("bytes of a task's key", key.length(), 1, Limits.STANDARD.keyBytesMax());
    require("bytes of a task's value", row.value().length(), 0, Limits.STANDARD.valueBytesMax());
    require("preferred machines of a task", preferred.size(), 0, PREFERRED_MAX);
    int allocations = needs.allocations() + (row.prefix() == null ? 0 : 1);
    require("allocations of a task", allocations, 1, Limits.DEMANDS_MAX);
    Template prefix = row.prefix();
    if (prefix != null && prefix.texts().getLast().isEmpty() && key.bytes()[0] != '/') {
      throw new IllegalArgumentException(
          "the row's prefix %s would run into the key %s; end it with a separator such as /"
              .formatted(prefix, key));
    }
  }

  static void require(String what, long value, long least, long most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "%s: %d to %d are allowed, was %s"
              .formatted(what, least, most, Long.toUnsignedString(value)));
    }
  }

  /** The key of its row on an eligible machine. */
  public Key keyOn(Template.Subject machine) {
    Template prefix = row.prefix();
    return prefix == null ? key : keyUnder(Objects.requireNonNull(prefix.on(machine)));
  }

  /** The value of its row on an eligible machine. */
  public Value valueOn(Template.Subject machine) {
    Template template = row.valueTemplate();
    return template == null
        ? row.value()
        : Value.wrap(Objects.requireNonNull(template.on(machine)).bytes());
  }

  /** {@code prefix} followed by its key. */
  public Key keyUnder(Key prefix) {
    byte[] both = Arrays.copyOf(prefix.bytes(), prefix.length() + key.length());
    System.arraycopy(key.bytes(), 0, both, prefix.length(), key.length());
    return Key.wrap(both);
  }
}
