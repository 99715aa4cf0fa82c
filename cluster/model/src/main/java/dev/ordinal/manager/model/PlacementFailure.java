package dev.ordinal.manager.model;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Why a service could not place a task, as the text after {@link ServiceAction#UNPLACED} says it.
 *
 * @param reason as in the failures of {@code RunTask}, such as {@code RESOURCE:MEMORY}
 * @param instance the ID of the instance that passed the most checks; null: none is named
 */
public record PlacementFailure(String reason, @Nullable String instance) {
  public static final String NO_INSTANCES = "No Container Instances were found in your cluster.";

  private static final List<String> WORDED =
      List.of("RESOURCE:CPU", "RESOURCE:MEMORY", "RESOURCE:PORTS", "ATTRIBUTE");

  private static final Pattern NAMED =
      Pattern.compile("\\(container-instance ([^)]+)\\) (?:encountered error \"([^\"]*)\"|(.*))");

  /** The sentence of ECS about the instance that passed the most checks. */
  public static String sentence(String instance, String reason) {
    return "The closest matching (container-instance %s) %s.".formatted(instance, phrase(reason));
  }

  private static String phrase(String reason) {
    return switch (reason) {
      case "RESOURCE:CPU" -> "has insufficient CPU units available";
      case "RESOURCE:MEMORY" -> "has insufficient memory available";
      case "RESOURCE:PORTS" -> "is already using a port required by your task";
      case "ATTRIBUTE" -> "is missing an attribute required by your task";
      default -> "encountered error \"%s\"".formatted(reason.replaceAll("\\.$", ""));
    };
  }

  /** Reads a message; one that names no instance gives its own sentence as the reason. */
  public static PlacementFailure of(Service.Event event) {
    String text =
        ServiceAction.withoutService(event).substring(ServiceAction.UNPLACED.text().length());
    Matcher named = NAMED.matcher(text);
    if (!named.find()) {
      return new PlacementFailure(text, null);
    } else if (named.group(2) != null) {
      return new PlacementFailure(named.group(2), named.group(1));
    }
    return new PlacementFailure(
        WORDED.stream()
            .filter(reason -> named.group(3).startsWith(phrase(reason)))
            .findFirst()
            .orElse(text),
        named.group(1));
  }
}
