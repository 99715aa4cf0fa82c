package dev.ordinal.consensus.log;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The identity as a text file: a line with the format version, a line per field, and a checksum.
 * The first line never changes its form, so every version can recognise a newer file.
 */
final class IdentityText {
  /** The format of the whole data directory, not of this file alone. */
  static final int FORMAT = 2;

  private static final String TITLE = "ordinal data directory, format ";

  private IdentityText() {}

  static String encode(Identity identity) {
    String members =
        identity.members().stream().map(String::valueOf).collect(Collectors.joining(" "));
    String body =
        """
        %s%d
        cluster %s
        history %s
        node %d
        incarnation %s
        members %s
        """
            .formatted(
                TITLE,
                FORMAT,
                identity.clusterId(),
                identity.historyId(),
                identity.nodeId(),
                identity.incarnation(),
                members);
    return SealedText.seal(body);
  }

  /** The format that {@code text} claims, or -1 if it is no identity at all. */
  static int formatOf(String text) {
    String first = firstLine(text);
    return first.matches(TITLE + "[0-9]{1,9}")
        ? Integer.parseInt(first.substring(TITLE.length()))
        : -1;
  }

  /** Whether the checksum says that {@code text} has the present format, whatever it claims. */
  static boolean isOfPresentFormat(String text) {
    return SealedText.isSealed(TITLE + FORMAT + text.substring(firstLine(text).length()));
  }

  private static String firstLine(String text) {
    return text.lines().findFirst().orElse("");
  }

  /** Throws {@link IllegalArgumentException} if {@code text} is not what {@link #encode} makes. */
  static Identity decode(String text) {
    Map<String, String> fields = new LinkedHashMap<>();
    SealedText.open(text)
        .lines()
        .skip(1)
        .map(line -> line.split(" ", 2))
        .forEach(field -> fields.put(field[0], field[field.length - 1]));
    List<Integer> members =
        field(fields, "members")
            .lines()
            .flatMap(line -> Arrays.stream(line.split(" ")))
            .map(Integer::valueOf)
            .toList();
    return new Identity(
        UUID.fromString(field(fields, "cluster")),
        UUID.fromString(field(fields, "history")),
        Integer.parseInt(field(fields, "node")),
        UUID.fromString(field(fields, "incarnation")),
        members);
  }

  private static String field(Map<String, String> fields, String name) {
    String value = fields.get(name);
    if (value == null) {
      throw new IllegalArgumentException("the line '" + name + "' is missing");
    }
    return value;
  }
}
