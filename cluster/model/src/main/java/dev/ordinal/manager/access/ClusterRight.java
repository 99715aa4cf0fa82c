package dev.ordinal.manager.access;

import dev.ordinal.manager.model.Precedence;
import java.util.Locale;

/**
 * A right that managers enforce. It is granted as the store's right to read or write a prefix under
 * {@code ecs/rights/}, where no data lies. So the store needs no knowledge of clusters, and a grant
 * on {@code ecs/} includes all these rights.
 */
public enum ClusterRight {
  READ_CLUSTER("cluster", false, "read cluster"),
  WRITE_CLUSTER("cluster", true, "change cluster"),
  EXEC("exec", true, "run commands in the tasks of cluster"),
  AGENT("agent", true, "be an agent of cluster"),
  READ_FAMILY("family", false, "read or run the task definitions of family"),
  WRITE_FAMILY("family", true, "change the task definitions of family"),
  /** It needs {@code write}, so that a reader of {@code ecs/} does not have it. */
  USE_SECRET("secret", true, "give tasks the secret"),
  /** It is also needed for a shell in such a task, where its token can be read. */
  USE_ROLE("role", true, "use the task role"),
  /** Every caller may use the default share. */
  USE_SHARE("share", true, "start tasks in share"),
  /** It includes all lower ones. Every caller may use the default of a task's kind, or less. */
  USE_PRECEDENCE("precedence", true, "start tasks with precedence"),
  /** Its name is {@code CLUSTER/SCHEDULER}. */
  SCHEDULE("schedule", true, "be the scheduler"),
  /** Its name is {@code CLUSTER/SHARE}; see {@link Team}. */
  TEAM("team", true, "act for the team"),
  /** Only teams need it; see {@link Baseline}. */
  USE_HOST("host", true, "reach the machines of cluster"),
  /** Only teams need it. */
  USE_FILE_SYSTEM("file-system", true, "mount the file system"),
  /** Only teams need it. */
  USE_NAMESPACE("namespace", true, "use the namespace");

  static final String ROOT = "ecs/rights/";

  private final String folder;
  private final boolean needsWrite;
  private final String action;

  ClusterRight(String kind, boolean needsWrite, String action) {
    this.folder = ROOT + kind + "/";
    this.needsWrite = needsWrite;
    this.action = action;
  }

  /** Whether its grant is {@code write}; otherwise {@code read} is enough. */
  public boolean needsWrite() {
    return needsWrite;
  }

  /** The option of {@code ordinal access grant}. */
  public String option() {
    return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * The prefix to grant.
   *
   * @param pattern a name, or the start of names followed by {@code *}
   * @throws IllegalArgumentException if no name can match it
   */
  public String prefix(String pattern) {
    return switch (this) {
      case USE_PRECEDENCE -> path(Integer.toString(Precedence.parse(pattern)));
      case TEAM -> path(Team.parse(pattern).toString());
      case SCHEDULE -> schedulePrefix(pattern);
      default -> namePrefix(pattern);
    };
  }

  private String schedulePrefix(String pattern) {
    if (!pattern.matches("[\\w-]+/[\\w-]+")) {
      throw new IllegalArgumentException(
          "%s takes CLUSTER/NAME, such as default/mine, not '%s'".formatted(option(), pattern));
    }
    return path(pattern);
  }

  private String namePrefix(String pattern) {
    boolean isSecret = this == USE_SECRET;
    String name = isSecret ? pattern.replaceFirst("^/+", "") : pattern;
    String form = isSecret ? "(?!arn:)[^*]*[^/]" : "[\\w-]*[\\w*-]";
    if (this == USE_NAMESPACE) {
      name = name.toLowerCase(Locale.ROOT);
      form = "[\\w.-]*[\\w*-]";
    } else if (this == USE_ROLE) {
      form = "[\\w+=,.@-]*[\\w+=,.@*-]";
    }
    if (!name.matches(form)) {
      throw new IllegalArgumentException(
          "%s takes a name, or the start of names followed by '*', not '%s'"
              .formatted(option(), pattern));
    }
    return name.endsWith("*") ? folder + name.substring(0, name.length() - 1) : path(name);
  }

  /** The inverse of {@link #prefix}. */
  String pattern(String prefix) {
    String name = prefix.substring(folder.length());
    return name.endsWith("/") ? name.substring(0, name.length() - 1) : name + "*";
  }

  String folder() {
    return folder;
  }

  String path(String name) {
    return folder + name + "/";
  }

  String action() {
    return action;
  }
}
