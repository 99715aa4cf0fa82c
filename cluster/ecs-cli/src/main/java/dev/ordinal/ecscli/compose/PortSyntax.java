package dev.ordinal.ecscli.compose;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Turns the {@code ports} of a service into the long syntax, with one entry for each port. */
final class PortSyntax {
  /** More do not fit into a task definition. */
  private static final int PORTS_MAX = 1_000;

  private static final int PORT_MAX = 65_535;
  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})(?:-(\\d{1,5}))?");
  private static final Pattern SHORT =
      Pattern.compile(
          "(?:(?:(?<address>.*):)?(?<host>[\\d-]*):)?(?<container>[\\d-]+)(?:/(?<protocol>\\w+))?");

  /** Consecutive ports; {@code last} is included. */
  record Range(int first, int last) {
    static Range of(String text) {
      Matcher range = RANGE.matcher(text);
      if (range.matches()) {
        int first = Integer.parseInt(range.group(1));
        int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
        if (first <= last && last <= PORT_MAX) {
          return new Range(first, last);
        }
      }
      throw Forms.expected("a port up to 65535, or a range such as 8000-8005", text);
    }

    int size() {
      return last - first + 1;
    }
  }

  private PortSyntax() {}

  static ArrayNode longForm(JsonNode ports) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (JsonNode port : Forms.items(ports)) {
      if (port instanceof ObjectNode given) {
        all.addObject().put("protocol", "tcp").setAll(given);
      } else {
        expand(Forms.text(port), all);
      }
    }
    return all;
  }

  private static void expand(String text, ArrayNode all) {
    Matcher parts = SHORT.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "a port is [[ADDRESS:]HOST:]CONTAINER[/udp], not '%s'".formatted(Forms.brief(text)));
    }
    Range inside = Range.of(parts.group("container"));
    String host = Objects.requireNonNullElse(parts.group("host"), "");
    String address = Objects.requireNonNullElse(parts.group("address"), "");
    String protocol = Objects.requireNonNullElse(parts.group("protocol"), "tcp");
    if (!host.isEmpty() && inside.size() > 1 && Range.of(host).size() != inside.size()) {
      throw new IllegalArgumentException("the two ranges of %s differ in length".formatted(text));
    } else if (all.size() + inside.size() > PORTS_MAX) {
      throw new IllegalArgumentException(
          "a service has at most %d ports, with %s it has more".formatted(PORTS_MAX, text));
    }
    for (int i = 0; i < inside.size(); i++) {
      ObjectNode port = all.addObject().put("target", Integer.toString(inside.first() + i));
      port.put("protocol", protocol.toLowerCase(Locale.ROOT));
      if (!host.isEmpty()) {
        port.put(
            "published", inside.size() == 1 ? host : Integer.toString(Range.of(host).first() + i));
      }
      if (!address.isEmpty()) {
        port.put("host_ip", address.replaceAll("^\\[|]$", ""));
      }
    }
  }
}
