package dev.ordinal.manager.model;

import java.util.List;
import java.util.Locale;

/**
 * The region and account in Amazon resource names (ARNs). ARNs are written in the form of 2015,
 * which all clients know; the later form, which contains the cluster, is also accepted.
 */
public record Realm(String region, String account) {
  /** What has an ARN. */
  public enum Kind {
    CLUSTER,
    CONTAINER_INSTANCE,
    CONTAINER,
    SERVICE,
    TASK,
    TASK_DEFINITION;

    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public String arn(Kind kind, String name) {
    return "arn:aws:ecs:%s:%s:%s/%s".formatted(region, account, kind.word, name);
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
    String resource = text.substring(text.lastIndexOf(':', text.indexOf('/') + 1) + 1);
    List<String> parts = List.of(resource.split("/"));
    if (parts.size() < 2 || !parts.getFirst().equals(kind.word)) {
      throw EcsException.invalid("%s is not the ARN of a %s.", text, kind.word);
    }
    return parts.getLast();
  }
}
