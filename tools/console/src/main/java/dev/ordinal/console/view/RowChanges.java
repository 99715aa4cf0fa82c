package dev.ordinal.console.view;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The fields in which two versions of a key differ; null stands for no version. */
final class RowChanges {
  private static final List<Comparison.Fact<Row>> FACTS =
      List.of(
          new Comparison.Fact<>("(allocations)", RowChanges::allocations),
          new Comparison.Fact<>("(ends with)", RowChanges::tenure));

  private static final Comparison.Field NOT_SHOWN =
      new Comparison.Field(
          "(form)", null, "changed only in its notation, such as spacing or order");

  private RowChanges() {}

  static boolean exist(@Nullable Row before, @Nullable Row after) {
    return contentsDiffer(before, after)
        || FACTS.stream().anyMatch(fact -> fact.differs(before, after));
  }

  /** Empty only if none {@link #exist}. */
  static List<Comparison.Field> between(@Nullable Row before, @Nullable Row after) {
    List<Comparison.Field> fields = new ArrayList<>();
    FACTS.stream()
        .filter(fact -> fact.differs(before, after))
        .forEach(fact -> fields.add(fact.change(before, after)));
    if (contentsDiffer(before, after)) {
      List<Comparison.Field> own =
          FieldChanges.between(document(before, after), document(after, before));
      fields.addAll(own.isEmpty() ? List.of(NOT_SHOWN) : own);
    }
    return fields;
  }

  private static boolean contentsDiffer(@Nullable Row before, @Nullable Row after) {
    if (before == null || after == null) {
      return (before == null) != (after == null);
    }
    return !before.content().equals(after.content()) || before.isPool() != after.isPool();
  }

  private static @Nullable String allocations(Row row) {
    return row.allocations().isEmpty()
        ? null
        : ShownAllocation.of(row).stream()
            .map(ShownAllocation::words)
            .collect(Collectors.joining(", "));
  }

  private static @Nullable String tenure(Row row) {
    if (row.lease().isPresent()) {
      return "lease " + row.lease().getAsLong();
    }
    return row.hasTimeToLive() ? "its time to live" : null;
  }

  private static Document document(@Nullable Row row, @Nullable Row other) {
    if (row == null) {
      return Document.NONE;
    }
    return switch (row.content()) {
      case Counter(long value, long low, long high) ->
          Document.plain(fields().put("value", value).put("bounds", low + " to " + high));
      case Value _ when row.isPool() -> pool(row.pool());
      case Value value -> Document.of(row.key(), value).orElseGet(() -> text(row, other));
    };
  }

  private static Document text(Row row, @Nullable Row other) {
    byte[] bytes = row.value().toBytes();
    if (Redaction.hidesText(row.key(), bytes)) {
      return new Document(
          fields().put("value", new String(bytes, StandardCharsets.ISO_8859_1)),
          fields().put("value", Redaction.HIDDEN));
    }
    byte[] compared =
        other != null && other.content() instanceof Value value ? value.toBytes() : new byte[0];
    return Document.plain(fields().put("value", ValueText.excerpt(bytes, compared)));
  }

  private static Document pool(Pool pool) {
    ShownPool shown = ShownPool.of(pool);
    if (shown.name()) {
      return Document.plain(fields().put("exclusive name", "held"));
    }
    ObjectNode facts = fields();
    for (ShownPool.Dimension each : shown.dimensions()) {
      facts.put(each.name() + " capacity", Objects.requireNonNullElse(each.capacity(), "no limit"));
      facts.put(each.name() + " in use", each.used());
      if (pool.reserved().get(each.name()) > 0) {
        facts.put(each.name() + " reserved", each.reserved());
      }
    }
    facts.put("allocations", shown.allocations()).put("state", shown.closed() ? "closed" : "open");
    ObjectNode stored = facts.deepCopy();
    pool.labels().forEach((name, value) -> stored.put("label " + name, value));
    shown.labels().forEach((name, value) -> facts.put("label " + name, value));
    return new Document(stored, facts);
  }

  private static ObjectNode fields() {
    return JsonMapper.shared().createObjectNode();
  }
}
