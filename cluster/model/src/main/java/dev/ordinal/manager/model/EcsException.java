package dev.ordinal.manager.model;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An error of the ECS API, with the name and message that clients know. */
public final class EcsException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final Kind kind;

  /** Creates an error; {@code message} is a format string. */
  @FormatMethod
  public EcsException(Kind kind, String message, @Nullable Object... words) {
    super(message.formatted(words));
    this.kind = kind;
  }

  /** The errors of ECS and of the AWS protocol. */
  public enum Kind {
    ACCESS_DENIED,
    ATTRIBUTE_LIMIT_EXCEEDED,
    CLIENT,
    CLUSTER_CONTAINS_CONTAINER_INSTANCES,
    CLUSTER_CONTAINS_SERVICES,
    CLUSTER_CONTAINS_TASKS,
    CLUSTER_NOT_FOUND,
    CONFLICT,
    INCOMPLETE_SIGNATURE,
    INVALID_PARAMETER,
    INVALID_SIGNATURE,
    MISSING_AUTHENTICATION_TOKEN,
    NO_UPDATE_AVAILABLE,
    RESOURCE_IN_USE,
    RESOURCE_NOT_FOUND,
    SERIALIZATION,
    SERVER,
    SERVICE_DEPLOYMENT_NOT_FOUND,
    SERVICE_NOT_ACTIVE,
    SERVICE_NOT_FOUND,
    TARGET_NOT_FOUND,
    UNKNOWN_OPERATION,
    UNRECOGNIZED_CLIENT,
    UNSUPPORTED_FEATURE,
    WEBHOOK_NOT_FOUND;

    /** The name for clients, such as {@code ClusterNotFoundException}. */
    public String wireName() {
      return Arrays.stream(name().split("_"))
          .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
          .collect(Collectors.joining("", "", "Exception"));
    }
  }

  @FormatMethod
  public static EcsException invalid(String message, @Nullable Object... words) {
    return new EcsException(Kind.INVALID_PARAMETER, message, words);
  }

  @FormatMethod
  public static EcsException client(String message, @Nullable Object... words) {
    return new EcsException(Kind.CLIENT, message, words);
  }

  public static EcsException clusterNotFound() {
    return new EcsException(Kind.CLUSTER_NOT_FOUND, "Cluster not found.");
  }

  public Kind kind() {
    return kind;
  }

  /** Whether the server has failed; clients then retry the call. */
  public boolean isOfTheService() {
    return kind == Kind.SERVER;
  }

  /** Whether it is about who called: a corrected clock, key or right solves that. */
  public boolean isOfTheCaller() {
    return kind.wireName()
        .matches(".*(Signature|AuthenticationToken|UnrecognizedClient|AccessDenied)Exception");
  }
}
