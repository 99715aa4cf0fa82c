package dev.ordinal.agent.network.plan;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.network.Listed;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Lists the aliases of Service Connect in the text of a hosts file. */
public final class HostsText {
  private static final String MARK = " # Service Connect";

  private HostsText() {}

  /** Returns the addresses of aliases by their names, for the address of each resolver. */
  public static Map<String, SortedMap<String, String>> aliases(Directory directory) {
    NameClaims claims = new NameClaims(directory);
    Map<String, SortedMap<String, String>> byResolver = new TreeMap<>();
    for (String resolver : claims.resolvers()) {
      SortedMap<String, String> own = new TreeMap<>();
      for (String name : claims.aliasNames(resolver)) {
        List<Listed.Alias> found = claims.first(resolver, name);
        if (found.size() == 1) {
          own.put(name, found.getFirst().address());
        }
      }
      byResolver.put(resolver, own);
    }
    return byResolver;
  }

  /** Returns the text with just these aliases. Its other lines stay, and their names win. */
  public static String with(String text, Map<String, String> aliases) {
    String kept =
        text.lines()
            .filter(line -> !line.endsWith(MARK))
            .map(line -> line + "\n")
            .collect(Collectors.joining());
    Set<String> taken =
        new HashSet<>(
            Splitter.on(CharMatcher.whitespace()).splitToList(kept.replaceAll("#.*", "")));
    return kept
        + aliases.entrySet().stream()
            .filter(each -> each.getKey().matches("[\\w.-]+") && !taken.contains(each.getKey()))
            .map(each -> each.getValue() + "\t" + each.getKey() + MARK + "\n")
            .collect(Collectors.joining());
  }
}
