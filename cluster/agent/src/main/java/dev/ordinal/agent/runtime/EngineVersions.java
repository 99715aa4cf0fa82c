package dev.ordinal.agent.runtime;

import tools.jackson.databind.JsonNode;

/** Chooses the version of Docker's API. Calls that name none are deprecated. */
final class EngineVersions {
  /** That of Docker 28.2, the newest that the agent is known to work with. */
  private static final int PREFERRED_MINOR = 50;

  private EngineVersions() {}

  /**
   * The prefix of all paths, for the supported version that is nearest to the preferred one.
   *
   * @param offer the engine's answer to {@code /version}
   */
  static String prefix(JsonNode offer) {
    int oldest = minor(offer.path("MinAPIVersion"), 0);
    int newest = minor(offer.path("ApiVersion"), PREFERRED_MINOR);
    return "/v1." + Math.max(oldest, Math.min(newest, PREFERRED_MINOR));
  }

  private static int minor(JsonNode version, int otherwise) {
    String text = version.asString("");
    return text.matches("1\\.\\d{1,4}") ? Integer.parseInt(text.substring(2)) : otherwise;
  }
}
