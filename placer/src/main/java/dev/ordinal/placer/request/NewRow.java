package dev.ordinal.placer.request;

import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The row that a task gets.
 *
 * @param valueTemplate replaces {@code value}; null: none
 * @param prefix what the row's key has before the task's key; null: nothing
 */
public record NewRow(
    Value value, @Nullable Template valueTemplate, @Nullable Template prefix, Tenure tenure) {

  /** The labels that a machine needs for its templates. */
  List<String> labels() {
    return valueTemplate == null && prefix == null
        ? List.of()
        : Stream.concat(Stream.ofNullable(valueTemplate), Stream.ofNullable(prefix))
            .flatMap(each -> each.labels().stream())
            .toList();
  }

  long bytes() {
    return value.length()
        + (valueTemplate == null ? 0 : valueTemplate.bytes())
        + (prefix == null ? 0 : prefix.bytes());
  }
}
