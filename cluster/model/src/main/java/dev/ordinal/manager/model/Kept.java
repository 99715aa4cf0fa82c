package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import tools.jackson.databind.JsonNode;

/**
 * The value of a field that means nothing outside Amazon's cloud, such as subnets. It is any JSON,
 * and is stored and returned as it was sent. Immutable.
 */
public final class Kept {
  private final JsonNode json;

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public Kept(JsonNode json) {
    this.json = json.deepCopy();
  }

  /** A copy of the value. */
  @JsonValue
  public JsonNode json() {
    return json.deepCopy();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Kept kept && json.equals(kept.json);
  }

  @Override
  public int hashCode() {
    return json.hashCode();
  }

  @Override
  public String toString() {
    return json.toString();
  }
}
