package dev.ordinal.manager.output;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.logs.LogQuery;

/**
 * The request of {@code ordinal cluster logs}.
 *
 * @param allContainers false: only the running or newest containers of a large service or job
 */
public record LogRequest(@JsonUnwrapped LogQuery query, boolean allContainers) {
  static final String ALL_CONTAINERS = "allContainers";
}
