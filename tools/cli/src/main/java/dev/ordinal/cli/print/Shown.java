package dev.ordinal.cli.print;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Change;
import dev.ordinal.client.Counter;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.terminal.MomentArgument;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The JSON forms of what the store holds; {@code docs/reference/cli.md} describes them. */
public final class Shown {
  /** A deletion and a counter, as {@link #text(Stored)} writes them. */
  private static final Pattern OTHER_CONTENT =
      Pattern.compile("\\(deleted\\)|\\S+ in \\[\\S+, \\S+]");

  private Shown() {}

  /** Bytes: as text if they are UTF-8, in Base64 otherwise; exactly one of both. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Bytes(@Nullable String text, @Nullable String base64) {
    public static Bytes of(byte[] bytes) {
      try {
        String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        return new Bytes(text, null);
      } catch (CharacterCodingException notText) {
        return new Bytes(null, Base64.getEncoder().encodeToString(bytes));
      }
    }
  }

  /** A resource pool. Its capacity and its use have every dimension that either of them needs. */
  public record PoolState(
      Map<String, Long> capacity,
      Map<String, Long> used,
      long allocations,
      boolean closed,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean overcommitted,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, Long> reserved,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> labels,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean exclusive) {
    static PoolState of(Pool pool) {
      Map<String, Long> capacity = new TreeMap<>();
      Map<String, Long> used = new TreeMap<>();
      for (String dimension : pool.dimensions()) {
        capacity.put(dimension, pool.capacity().get(dimension));
        used.put(dimension, pool.used().get(dimension));
      }
      return new PoolState(
          capacity,
          used,
          pool.allocations(),
          pool.isClosed(),
          pool.isOvercommitted(),
          pool.reserved().toMap(),
          pool.labels(),
          pool.isName());
    }
  }

  /** What a row holds of a pool. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Allocated(Bytes pool, Map<String, Long> amounts, @Nullable String kind) {
    static Allocated of(Allocation held) {
      return new Allocated(
          Bytes.of(held.pool().toBytes()), held.amounts().toMap(), field(held.kind()));
    }
  }

  /** A key and what it holds: a value, a counter, a pool, or nothing if it was deleted. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Entry(
      Bytes key,
      @Nullable Bytes value,
      @Nullable Counter counter,
      @Nullable PoolState pool,
      @Nullable List<Allocated> allocations,
      @Nullable Boolean deleted,
      long modifiedAt,
      @Nullable String deadline) {
    public static Entry of(Row row) {
      Entry plain = of(row.key(), Stored.of(row), row.modifiedAt().value());
      return row.deadline().map(plain::until).orElse(plain);
    }

    private Entry until(Instant end) {
      return new Entry(
          key, value, counter, pool, allocations, deleted, modifiedAt, MomentArgument.text(end));
    }

    public static Entry of(Key key, @Nullable Stored stored, long modifiedAt) {
      Bytes name = Bytes.of(key.toBytes());
      if (stored == null) {
        return new Entry(name, null, null, null, null, true, modifiedAt, null);
      }
      if (stored.pool() != null) {
        return new Entry(
            name, null, null, PoolState.of(stored.pool()), null, null, modifiedAt, null);
      }
      List<Allocated> held = stored.allocations().stream().map(Allocated::of).toList();
      return switch (stored.content()) {
        case Counter counter -> new Entry(name, null, counter, null, null, null, modifiedAt, null);
        case Value value ->
            new Entry(
                name,
                Bytes.of(value.toBytes()),
                null,
                null,
                held.isEmpty() ? null : held,
                null,
                modifiedAt,
                null);
      };
    }
  }

  /** A record of the journal. It may have no time and no caller. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Logged(
      long order,
      long slot,
      long session,
      long sequence,
      Map<String, String> labels,
      List<Entry> changes,
      String digest,
      @Nullable String time,
      @Nullable String caller) {}

  public static Logged of(JournalRecord shown) {
    return new Logged(
        shown.order().value(),
        shown.author().slot(),
        shown.author().session(),
        shown.author().sequence(),
        shown.labels(),
        shown.changes().stream().map(change -> of(change, shown.order().value())).toList(),
        hex(shown.digest()),
        shown.time().map(MomentArgument::text).orElse(null),
        shown.caller().orElse(null));
  }

  private static Entry of(Change change, long order) {
    Row row = change.row();
    return row == null ? Entry.of(change.key(), null, order) : Entry.of(row);
  }

  /** A key for display before an equals sign. An equals sign within the key is escaped. */
  public static String text(Key key) {
    return key.toString().replace(" = ", " \\x3d ");
  }

  /** A row's content for display, with its deadline. */
  public static String text(Row row) {
    return text(Stored.of(row))
        + row.deadline().map(end -> "  (until " + MomentArgument.text(end) + ")").orElse("");
  }

  /** A key's content for display. */
  public static String text(@Nullable Stored stored) {
    if (stored == null) {
      return "(deleted)";
    }
    Pool pool = stored.pool();
    if (pool != null) {
      return pool + (pool.isName() ? "  (name)" : "  (pool)");
    }
    return switch (stored.content()) {
      case Value value -> text(value) + note(stored.allocations());
      case Counter(long value, long low, long high) ->
          "%,d in [%,d, %,d]".formatted(value, low, high);
    };
  }

  /** The field {@code kind} in JSON, which an ordinary allocation lacks. */
  public static @Nullable String field(Allocation.Kind kind) {
    return kind == Allocation.Kind.ORDINARY ? null : kind.name().toLowerCase(Locale.ROOT);
  }

  private static String note(List<Allocation> held) {
    StringJoiner note = new StringJoiner(", ", "  (holds ", ")").setEmptyValue("");
    for (Allocation each : held) {
      String amounts = each.amounts().equals(Amounts.NONE) ? "0" : each.amounts().toString();
      String what =
          switch (each.kind()) {
            case ORDINARY -> amounts + " of ";
            case RESERVATION -> "a reservation of " + amounts + " in ";
            case NAME -> "the name ";
          };
      note.add(what + each.pool());
    }
    return note.toString();
  }

  /** A value that looks like a counter or a deletion gets its bracket escaped. */
  private static String text(Value value) {
    String text = value.toString();
    if (!OTHER_CONTENT.matcher(text).matches()) {
      return text;
    }
    String bracket = text.startsWith("(") ? "(" : "[";
    return text.replace(bracket, "\\x%02x".formatted((int) bracket.charAt(0)));
  }

  public static String hex(Value digest) {
    return HexFormat.of().formatHex(digest.toBytes());
  }
}
