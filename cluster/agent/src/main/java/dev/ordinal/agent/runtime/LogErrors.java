package dev.ordinal.agent.runtime;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps log options out of the errors that the agent reports. Any option may be a secret, and
 * Docker quotes them whole, in parts or resolved, so a search for their values would not do.
 */
final class LogErrors {
  private static final String CONFIG = "/HostConfig/LogConfig";

  private LogErrors() {}

  /**
   * The reportable cause of a refused creation. Docker's message does not tell whether it is about
   * an option, so this asks again without the options.
   */
  static String ofCreate(Engine.Refused refused, ObjectNode request, Engine engine)
      throws InterruptedException {
    if (options(request).isEmpty()) {
      return String.valueOf(refused.getMessage());
    }
    ObjectNode silent = request.deepCopy();
    silent.withObjectProperty("HostConfig").putObject("LogConfig").put("Type", "none");
    try {
      String id = engine.post("/containers/create", silent).path("Id").asString();
      engine.delete("/containers/" + id + "?v=true");
      return withheld("refuses its options", request);
    } catch (Engine.Refused forAnotherCause) {
      return String.valueOf(forAnotherCause.getMessage());
    }
  }

  /** The reportable cause of a failed start. */
  static String ofStart(Engine.Refused refused, ObjectNode request) {
    String message = String.valueOf(refused.getMessage());
    return !options(request).isEmpty() && message.contains("logging driver")
        ? withheld("failed to start with its options", request)
        : message;
  }

  private static String withheld(String what, ObjectNode request) {
    return "the log driver %s %s %s; Docker's message is withheld, as it may quote a secret"
        .formatted(
            request.at(CONFIG + "/Type").asString(""), what, options(request).propertyNames());
  }

  private static JsonNode options(ObjectNode request) {
    return request.at(CONFIG + "/Config");
  }
}
