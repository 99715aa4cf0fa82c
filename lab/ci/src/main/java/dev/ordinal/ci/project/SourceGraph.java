package dev.ordinal.ci.project;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Which Java source names which other one, by an import or within its package. */
public final class SourceGraph {
  private static final Pattern NAME =
      Pattern.compile("(?<![\\w.])(?:dev\\.ordinal[a-z0-9.]*)?[A-Z]\\w*");
  private static final Pattern SOURCE = Pattern.compile("/src/(?:main|test)/java/(.*)\\.java$");

  private final Map<String, Set<String>> users = new HashMap<>();

  /** Reads those of {@code files} that are Java sources. */
  public SourceGraph(Checkout checkout, Collection<String> files) {
    for (String file : files.stream().filter(SourceGraph::isSource).toList()) {
      String self = className(file);
      String ownPackage = self.substring(0, self.lastIndexOf('.') + 1);
      NAME.matcher(checkout.read(file))
          .results()
          .map(MatchResult::group)
          .distinct()
          .map(name -> name.contains(".") ? name : ownPackage + name)
          .forEach(used -> users.computeIfAbsent(used, _ -> new HashSet<>()).add(file));
    }
  }

  public static boolean isSource(String file) {
    return SOURCE.matcher(file).find();
  }

  static String className(String source) {
    return SOURCE.matcher(source).results().findFirst().orElseThrow().group(1).replace('/', '.');
  }

  /** Returns the number of steps from each source that reaches one of {@code sources}. */
  public Map<String, Integer> distancesTo(Collection<String> sources) {
    Map<String, Integer> distances = new HashMap<>();
    Collection<String> level = sources;
    for (int distance = 0; !level.isEmpty(); distance++) {
      Set<String> next = new HashSet<>();
      for (String source : level) {
        if (distances.putIfAbsent(source, distance) == null) {
          next.addAll(users.getOrDefault(className(source), Set.of()));
        }
      }
      level = next;
    }
    return distances;
  }
}
