package dev.ordinal.manager.model;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The region and account in Amazon resource names (ARNs). The ARN of a service, task or container
 * instance has a long form, which contains the cluster, and a short one. Both are accepted.
 */
public record Realm(String region, String account) {
  private static final Pattern ARN = Pattern.compile("arn:[^:]*:ecs:([^:]*):([^:]*):");

  /** What has an ARN. */
  public enum Kind {
    CLUSTER,
    CONTAINER_INSTANCE,
    CONTAINER,
    SERVICE,
    TASK,
    TASK_DEFINITION,
    CAPACITY_PROVIDER;

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    /** As it is written in an ARN. */
    public String word() {
      return word;
    }
  }

  /** The region and account in {@code text}; empty if it is not an ARN of ECS. */
  public static Optional<Realm> of(String text) {
    Matcher arn = ARN.matcher(text);
    return arn.lookingAt() ? Optional.of(new Realm(arn.group(1), arn.group(2))) : Optional.empty();
  }

  public String arn(Kind kind, String name) {
    return "arn:aws:ecs:" + region + ":" + account + ":" + kind.word + "/" + name;
  }

  /**
   * Returns the name in {@code text}, which is an ARN or the name itself.
   *
   * @throws EcsException if it is the ARN of something else
   */
  public static String name(Kind kind, String text) {
    if (!text.startsWith("arn:")) {
      return text;
    }
    String path = path(kind, text);
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /**
   * The same for a request that acts on {@code cluster}.
   *
   * @throws EcsException also if the ARN names another cluster
   */
  public static String nameIn(String cluster, Kind kind, String text) {
    if (!mayBeIn(cluster, kind, text)) {
      throw EcsException.invalid(
          "Invalid identifier: %s is for cluster %s, but the request is for cluster %s.",
          text, cluster(kind, text).orElseThrow(), cluster);
    }
    return name(kind, text);
  }

  /** False if {@code text} is a long ARN with another cluster. */
  public static boolean mayBeIn(String cluster, Kind kind, String text) {
    return cluster(kind, text).map(cluster::equals).orElse(true);
  }

  /** The cluster in a long ARN; empty for a short ARN or a name. */
  public static Optional<String> cluster(Kind kind, String text) {
    String path = text.startsWith("arn:") ? path(kind, text) : "";
    int slash = path.indexOf('/');
    return slash < 0 ? Optional.empty() : Optional.of(path.substring(0, slash));
  }

  /** The kind of resource that {@code text} is the ARN of. */
  public static Optional<Kind> kind(String text) {
    return Arrays.stream(Kind.values())
        .filter(kind -> text.startsWith("arn:") && resource(text).startsWith(kind.word + "/"))
        .findFirst();
  }

  /** The names that follow the kind, without slashes at the end. */
  private static String path(Kind kind, String arn) {
    int slash = arn.indexOf('/');
    int start = arn.lastIndexOf(':', slash) + 1;
    int end = arn.length();
    while (end > 0 && arn.charAt(end - 1) == '/') {
      end--;
    }
    if (slash - start != kind.word.length() || !arn.startsWith(kind.word, start) || end <= slash) {
      throw EcsException.invalid("%s is not the ARN of a %s.", arn, kind.word);
    }
    return arn.substring(slash + 1, end);
  }

  private static String resource(String arn) {
    return arn.substring(arn.lastIndexOf(':', arn.indexOf('/')) + 1);
  }
}
