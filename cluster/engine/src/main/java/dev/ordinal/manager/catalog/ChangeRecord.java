package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Says who has changed something, run a command in a task, or been refused. It holds only names,
 * and so no secret.
 *
 * @param cluster null: it concerns what all clusters share
 * @param resources such as {@code job/train}
 * @param detail a few plain fields of the request, or why it was refused
 */
@Internal
public record ChangeRecord(
    Kind kind,
    Moment time,
    String caller,
    String operation,
    @Nullable String cluster,
    List<String> resources,
    String detail) {
  /** Each kind has its own keys and its own bound, so it cannot push the others out. */
  @Internal
  public enum Kind {
    CHANGE,
    SHELL,
    REFUSAL;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the keys of the records from one time up to another, the oldest first. */
    public KeyRange range(long fromMillis, long untilMillis) {
      return new KeyRange(key(fromMillis, ""), key(untilMillis, ""));
    }

    Key key(long millis, String id) {
      return ArchiveKeys.key("changes", word(), ArchiveKeys.sortable(millis), id);
    }

    /** Returns the key of the row that counts their bytes. */
    public Key sizeKey() {
      return ArchiveKeys.key("changes", "size", word());
    }
  }

  public ChangeRecord {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(time, "time");
    Objects.requireNonNull(caller, "caller");
    resources = List.copyOf(resources);
  }
}
