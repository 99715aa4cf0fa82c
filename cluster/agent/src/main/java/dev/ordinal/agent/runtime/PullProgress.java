package dev.ordinal.agent.runtime;

import java.util.HashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Tells the progress of one pull from its repetitions. The containerd image store repeats the
 * offset of a stuck download ten times a second, and counts the seconds of an extraction.
 */
final class PullProgress {
  /** The highest offset of each step: a layer with a status. */
  private final Map<String, Long> reached = new HashMap<>();

  /** What a line of the engine's answer says. */
  enum News {
    NONE,
    STEP,
    BYTES
  }

  News read(JsonNode line) {
    // The status of a layer that waits for a retry counts the seconds down.
    String status = line.path("status").asString("").replaceAll("\\d", "");
    String step = line.path("id").asString("") + " " + status;
    long offset = line.path("progressDetail").path("current").asLong(0);
    Long before = reached.get(step);
    if (before != null && offset <= before) {
      return News.NONE;
    }
    reached.put(step, offset);
    return offset > 0 ? News.BYTES : News.STEP;
  }
}
