package dev.ordinal.manager.client;

import dev.ordinal.manager.model.EcsException;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Turns the error in a manager's answer into an exception. */
final class Refusals {
  private Refusals() {}

  /** The error with its type and message, as the manager sent them. */
  static EcsException verbatim(JsonNode error) {
    return new EcsException(
        kind(error).orElse(EcsException.Kind.CLIENT),
        "%s: %s",
        type(error),
        error.path("message").asString(""));
  }

  /** The error with advice for a person. An unknown type counts as a failure of the server. */
  static EcsException explained(URI manager, String operation, JsonNode error) {
    EcsException.Kind kind = kind(error).orElse(EcsException.Kind.SERVER);
    String message = error.path("message").asString("it failed without a message");
    return switch (kind) {
      case UNKNOWN_OPERATION ->
          new EcsException(
              kind, "%s has no operation %s; upgrade that manager", manager, operation);
      case MISSING_AUTHENTICATION_TOKEN ->
          new EcsException(
              kind,
              "%s needs an access key; give --access-key, or set AWS_ACCESS_KEY_ID and"
                  + " AWS_SECRET_ACCESS_KEY",
              manager);
      default -> new EcsException(kind, "%s", message);
    };
  }

  private static Optional<EcsException.Kind> kind(JsonNode error) {
    return Stream.of(EcsException.Kind.values())
        .filter(each -> each.wireName().equals(type(error)))
        .findFirst();
  }

  private static String type(JsonNode error) {
    return error.path("__type").asString("");
  }
}
