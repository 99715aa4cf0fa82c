package dev.ordinal.node.folder;

import com.google.common.primitives.Ints;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The form of {@link NodeSettings} in a file: one {@code KEY=VALUE} a line. */
final class SettingsText {
  private static final String AGENT_OPTION = "agent-option";
  private static final String TLS_NAME = "tls-name";
  private static final String LISTEN = "listen";
  private static final String FOLLOW_ROUTE = "follow-route";

  private final Map<String, String> unread = new TreeMap<>();
  private final List<String> agentOptions = new ArrayList<>();
  private final List<String> tlsNames = new ArrayList<>();

  private SettingsText() {}

  static String format(NodeSettings settings) {
    Duration life = settings.certificateLife();
    boolean isDays = life.equals(Duration.ofDays(life.toDays()));
    List<String> lines = new ArrayList<>();
    lines.add("# The cluster knows this machine by these. To change them, leave and join again.");
    lines.add("name=" + settings.name());
    lines.add("role=" + settings.role());
    new TreeMap<>(settings.endpoints().ports())
        .forEach((port, number) -> lines.add("port." + port + "=" + number));
    lines.add("cluster=" + settings.cluster());
    lines.add("region=" + settings.realm().region());
    lines.add("account=" + settings.realm().account());
    lines.add("# 'ordinal node address' changes these.");
    lines.add("address=" + settings.endpoints().host());
    settings.networking().listen().ifPresent(address -> lines.add(LISTEN + "=" + address));
    lines.add("# A change of these takes effect at the next start.");
    settings.networking().tlsNames().forEach(name -> lines.add(TLS_NAME + "=" + name));
    if (settings.networking().followsRoute()) {
      lines.add(FOLLOW_ROUTE + "=true");
    }
    lines.add("certificate-life=" + (isDays ? life.toDays() + "d" : life.toSeconds() + "s"));
    lines.add("agent=" + settings.agent());
    lines.add("# One argument of the agent a line, such as agent-option=--cpu=2048");
    settings.agentOptions().forEach(option -> lines.add(AGENT_OPTION + "=" + option));
    return String.join("\n", lines) + "\n";
  }

  static NodeSettings parse(String text) {
    SettingsText parser = new SettingsText();
    text.lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .forEach(parser::add);
    return parser.settings();
  }

  private void add(String line) {
    String[] sides = line.split("\\s*=\\s*", 2);
    if (sides.length < 2) {
      throw new IllegalArgumentException("'%s' is not KEY=VALUE".formatted(Printable.of(line)));
    } else if (sides[0].equals(AGENT_OPTION)) {
      agentOptions.add(sides[1]);
    } else if (sides[0].equals(TLS_NAME)) {
      tlsNames.add(sides[1]);
    } else if (unread.put(sides[0], sides[1]) != null) {
      throw new IllegalArgumentException("'%s' is set twice".formatted(Printable.of(sides[0])));
    }
  }

  private NodeSettings settings() {
    Map<Port, Integer> ports = new EnumMap<>(Port.class);
    for (Port port : Port.values()) {
      if (unread.containsKey("port." + port)) {
        ports.put(
            port,
            take("port." + port, "a number", text -> Optional.ofNullable(Ints.tryParse(text))));
      }
    }
    NodeSettings settings =
        new NodeSettings(
            take("name"),
            either("role", Role.SERVER, Role.WORKER),
            new Endpoints(take("address"), ports),
            new Networking(
                Optional.ofNullable(unread.remove(LISTEN)),
                tlsNames,
                unread.containsKey(FOLLOW_ROUTE) && either(FOLLOW_ROUTE, true, false)),
            take("cluster"),
            new Realm(take("region"), take("account")),
            take("certificate-life", "a duration such as 90d", Durations::parse),
            either("agent", true, false),
            agentOptions);
    if (!unread.isEmpty()) {
      throw new IllegalArgumentException(
          "unknown settings: " + Printable.of(String.join(", ", unread.keySet())));
    }
    return settings;
  }

  private <T> T either(String key, T one, T other) {
    return take(
        key,
        one + " or " + other,
        text -> Stream.of(one, other).filter(each -> each.toString().equals(text)).findAny());
  }

  private <T> T take(String key, String expected, Function<String, Optional<T>> parse) {
    String text = take(key);
    return parse
        .apply(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s must be %s, not '%s'".formatted(key, expected, Printable.of(text))));
  }

  private String take(String key) {
    String value = unread.remove(key);
    if (value == null) {
      throw new IllegalArgumentException("the setting '%s' is missing".formatted(key));
    }
    return value;
  }
}
