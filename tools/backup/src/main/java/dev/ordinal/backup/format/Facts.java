package dev.ordinal.backup.format;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The content of a small piece: lines {@code NAME=NUMBER}. A reader ignores unknown names. */
public final class Facts {
  private final Map<String, String> values = new TreeMap<>();
  private final String address;

  /**
   * @param address where the piece is, for messages
   */
  public Facts(byte[] content, String address) {
    this.address = address;
    new String(content, StandardCharsets.US_ASCII)
        .lines()
        .map(line -> line.split("=", 2))
        .filter(sides -> sides.length == 2)
        .forEach(sides -> values.put(sides[0], sides[1]));
  }

  public static byte[] content(Map<String, Long> facts) {
    return new TreeMap<>(facts)
        .entrySet().stream()
            .map(fact -> fact.getKey() + "=" + fact.getValue() + "\n")
            .collect(Collectors.joining())
            .getBytes(StandardCharsets.US_ASCII);
  }

  public Set<String> names() {
    return Set.copyOf(values.keySet());
  }

  public long get(String name) {
    try {
      return Long.parseLong(values.getOrDefault(name, ""));
    } catch (NumberFormatException _) {
      throw Envelope.damaged(address, "it has no number named " + name);
    }
  }
}
