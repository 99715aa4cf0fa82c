package dev.ordinal.manager.access;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A team is a share that owns its work in one cluster. All clusters have the same families, secrets
 * and file systems, so a team owns those whose names begin with its own.
 *
 * @param longerNames those of other teams that begin with this one, such as {@code ml-ops} for
 *     {@code ml}. A family or file system belongs to the longest
 */
public record Team(String cluster, String share, List<String> longerNames) {
  private static final Pattern NAME =
      Pattern.compile("([\\w-]+)/((?!default$|image(?:-|$))[\\w-]{1,100})");

  /** The families that {@code batch submit --image} derives. All teams run them. */
  private static final Pattern OF_IMAGE = Pattern.compile("image-[0-9a-f]{16}(-gang)?");

  public Team {
    longerNames = List.copyOf(longerNames);
  }

  /** Reads {@code CLUSTER/SHARE}, or throws {@link IllegalArgumentException}. */
  public static Team parse(String text) {
    Matcher parts = NAME.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          ("a team is CLUSTER/SHARE, such as default/vision, not '%s'; the shares default, image"
                  + " and image-* are reserved")
              .formatted(text));
    }
    return new Team(parts.group(1), parts.group(2), List.of());
  }

  /** Returns the teams that a caller's writable prefixes name. {@code all} has everybody's. */
  public static List<Team> grantedBy(List<String> own, List<String> all) {
    return namedBy(own)
        .map(team ->
            new Team(
                team.cluster,
                team.share,
                namedBy(all)
                    .map(Team::share)
                    .filter(name -> name.startsWith(team.share + "-"))
                    .toList()))
        .toList();
  }

  private static Stream<Team> namedBy(List<String> prefixes) {
    String folder = ClusterRight.TEAM.folder();
    return prefixes.stream()
        .filter(prefix -> prefix.startsWith(folder))
        .map(prefix -> prefix.substring(folder.length()))
        .filter(name -> name.endsWith("/"))
        .map(name -> name.substring(0, name.length() - 1))
        .filter(NAME.asMatchPredicate())
        .distinct()
        .sorted()
        .map(Team::parse);
  }

  /** Whether each member has this right. {@link Ownership} limits what a member reads. */
  boolean implies(ClusterRight right, String name) {
    return switch (right) {
      case READ_CLUSTER -> name.equals(cluster);
      case READ_FAMILY -> owns(name) || OF_IMAGE.matcher(name).matches();
      case WRITE_FAMILY, USE_FILE_SYSTEM -> owns(name);
      case USE_SECRET -> name.startsWith(share + "/");
      case WRITE_CLUSTER,
          EXEC,
          AGENT,
          USE_ROLE,
          USE_SHARE,
          USE_PRECEDENCE,
          SCHEDULE,
          TEAM,
          USE_HOST,
          USE_NAMESPACE ->
          false;
    };
  }

  boolean impliesSome(ClusterRight right) {
    return Stream.of(cluster, share, share + "/").anyMatch(name -> implies(right, name));
  }

  /** The first label of a namespace follows the rule of families. */
  boolean ownsNamespace(String name) {
    return owns(name.replaceFirst("\\..*", ""));
  }

  private boolean owns(String name) {
    Predicate<String> begins = team -> (name + "-").startsWith(team + "-");
    return begins.test(share) && longerNames.stream().noneMatch(begins);
  }

  /** Returns the clause of a refusal that says which names a member may use. */
  String hint(ClusterRight right) {
    String start = right == ClusterRight.USE_SECRET ? share + "/" : share + "-";
    return implies(right, start) ? "; the names of its team begin with " + start : "";
  }

  @Override
  public String toString() {
    return cluster + "/" + share;
  }
}
