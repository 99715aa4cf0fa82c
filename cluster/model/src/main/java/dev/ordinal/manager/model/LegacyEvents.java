package dev.ordinal.manager.model;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decodes the events that releases up to 0.3.0 stored, which have only a message. Those releases
 * also drop the subjects of newer events when they rewrite a service.
 */
final class LegacyEvents {
  private static final Pattern SERVICE = Pattern.compile("^\\(service [^)]*\\) ");
  private static final Pattern CLOSEST =
      Pattern.compile("\\(container-instance ([^)]+)\\) (?:encountered error \"([^\"]*)|([^.:]*))");

  private LegacyEvents() {}

  static EventSubject subject(String message) {
    String what = SERVICE.matcher(message).replaceFirst("");
    ServiceAction action =
        Stream.of(ServiceAction.values())
            .filter(each -> what.startsWith(each.text()))
            .findFirst()
            .orElseThrow();
    return action == ServiceAction.UNPLACED
        ? unplaced(what.substring(action.text().length()))
        : EventSubject.of(action);
  }

  private static EventSubject unplaced(String text) {
    Matcher closest = CLOSEST.matcher(text);
    if (!closest.find()) {
      return new EventSubject(ServiceAction.UNPLACED, text, null);
    }
    String reason =
        switch (closest.group(3)) {
          case null -> closest.group(2);
          case "has insufficient CPU units available" -> "RESOURCE:CPU";
          case "has insufficient memory available" -> "RESOURCE:MEMORY";
          case "is already using a port required by your task" -> "RESOURCE:PORTS";
          case "is missing an attribute required by your task" -> "ATTRIBUTE";
          default -> text;
        };
    return new EventSubject(ServiceAction.UNPLACED, reason, closest.group(1));
  }
}
