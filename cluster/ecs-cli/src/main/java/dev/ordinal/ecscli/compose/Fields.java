package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.json.Times;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** The fields of an object of the ECS API while they are collected, by their names there. */
final class Fields {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();

  private final SortedMap<String, Object> values = new TreeMap<>();

  /** Sets a field if there is a value. */
  void set(String name, Optional<?> value) {
    value.ifPresent(present -> values.put(name, present));
  }

  /** Sets a field if the list has items. */
  void set(String name, List<?> items) {
    set(name, Optional.of(items).filter(list -> !list.isEmpty()));
  }

  /** Sets a field if the object has fields. */
  void set(String name, Fields object) {
    set(name, Optional.of(object.values).filter(map -> !map.isEmpty()));
  }

  void put(String name, Object value) {
    values.put(name, value);
  }

  SortedMap<String, Object> asMap() {
    return values;
  }

  <T> T as(Class<T> type) {
    return MAPPER.convertValue(values, type);
  }
}
