package dev.ordinal.manager.json;

import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Requests and answers of an HTTP API as JSON. */
public final class WireJson {
  private final JsonMapper mapper;
  private final Function<String, RuntimeException> refusal;

  /**
   * @param refusal creates the error for a request that is not valid
   */
  public WireJson(Times times, Function<String, RuntimeException> refusal) {
    // Refuses fractions where whole numbers are expected, instead of truncating them.
    this.mapper =
        times.mapper().rebuild().disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT).build();
    this.refusal = refusal;
  }

  /** Parses a request; unknown fields are ignored. */
  public <T> T read(String body, Class<T> type) {
    T request;
    try {
      request = mapper.readValue(body, type);
    } catch (JacksonException malformed) {
      String where = malformed.getPath().isEmpty() ? "" : " at " + malformed.getPathReference();
      throw refusal.apply("The body is not valid: " + malformed.getOriginalMessage() + where);
    }
    if (request == null) {
      throw refusal.apply("The body must be an object, not null.");
    }
    return request;
  }

  public String write(Object answer) {
    return mapper.writeValueAsString(answer);
  }
}
