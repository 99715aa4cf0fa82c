package dev.ordinal.console.cluster.view;

import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads JSON records under prefixes that any program may use for something else. */
public final class StrictJson {
  private static final JsonMapper STRICT =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private StrictJson() {}

  /** Empty if the row is not such a record. */
  public static <T> Optional<T> read(Row row, Class<T> type) {
    try {
      return row.content() instanceof Value value
          ? Optional.ofNullable(STRICT.readValue(value.toBytes(), type))
          : Optional.empty();
    } catch (JacksonException other) {
      return Optional.empty();
    }
  }
}
