package dev.ordinal.ci.campaign;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The file {@code .ci/campaigns}, whose head describes its format. */
final class CampaignFile {
  static final String FILE = ".ci/campaigns";

  /** The section whose inputs every campaign has. */
  static final String ALL = "*";

  private static final Pattern HEAD = Pattern.compile("(\\*|\\+\\S+|[a-z][a-z-]*)(?: .*)?");
  private static final Pattern FIELD =
      Pattern.compile(" +(uses|without|needs|short|long) +(\\S.*)");

  /** The values by section and field. */
  private final Map<String, Map<String, List<String>>> sections = new LinkedHashMap<>();

  CampaignFile(String text) {
    Map<String, List<String>> fields = new HashMap<>();
    for (String line : text.lines().filter(each -> !each.matches(" *(#.*)?")).toList()) {
      Matcher head = HEAD.matcher(line);
      Matcher field = FIELD.matcher(line);
      if (head.matches() && !sections.containsKey(head.group(1))) {
        fields = new HashMap<>();
        sections.put(head.group(1), fields);
      } else if (field.matches() && !sections.isEmpty()) {
        fields.computeIfAbsent(field.group(1), _ -> new ArrayList<>()).add(field.group(2).strip());
      } else if (line.matches(" +always") && !sections.isEmpty()) {
        fields.put("always", List.of(""));
      } else {
        throw new IllegalArgumentException(
            FILE
                + " has the line '"
                + line
                + "'; write a new name, or indent one of uses, without,"
                + " needs, short, long and always");
      }
    }
  }

  Set<String> sections() {
    return sections.keySet();
  }

  List<String> campaigns() {
    return sections.keySet().stream().filter(name -> Character.isLetter(name.charAt(0))).toList();
  }

  List<String> uses(String section) {
    return words(section, "uses");
  }

  List<String> without(String campaign) {
    return words(campaign, "without");
  }

  List<String> needs(String campaign) {
    return words(campaign, "needs");
  }

  boolean always(String campaign) {
    return !values(campaign, "always").isEmpty();
  }

  Optional<String> command(Form form) {
    return values(form.campaign(), form.length()).stream()
        .reduce((first, second) -> first + " && " + second);
  }

  private List<String> words(String section, String field) {
    return values(section, field).stream().flatMap(line -> Stream.of(line.split(" +"))).toList();
  }

  private List<String> values(String section, String field) {
    return sections.getOrDefault(section, Map.of()).getOrDefault(field, List.of());
  }
}
