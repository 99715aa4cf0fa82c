package dev.ordinal.manager.catalog;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.json.Times;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts between records and rows with JSON. A mirror keeps an unchanged row as the same object,
 * so each version is parsed only once.
 */
final class Documents {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  private final Cache<Row, Object> read = Caffeine.newBuilder().weakKeys().build();

  static Value write(Object document) {
    return Value.of(MAPPER.writeValueAsBytes(document));
  }

  <T> T read(Row row, Class<T> type) {
    return type.cast(read.get(row, any -> MAPPER.readValue(any.value().toBytes(), type)));
  }
}
