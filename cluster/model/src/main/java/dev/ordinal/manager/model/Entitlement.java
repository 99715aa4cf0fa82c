package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The terms on which a task competes for capacity. They are fixed at its launch.
 *
 * @param precedence on the scale of {@link Precedence}
 * @param priority orders equal precedences: that of its job, otherwise 0
 * @param share the share whose quota it counts towards
 * @param scheduler the name of the scheduler that starts it
 */
@Internal
public record Entitlement(int precedence, int priority, String share, String scheduler) {
  public static final String PRECEDENCE_TAG = "ordinal:precedence";
  public static final String SHARE_TAG = "ordinal:share";
  public static final String DEFAULT_SHARE = "default";

  /** The name of {@code RunTask} and {@code StartTask} as a scheduler. */
  public static final String RUN_TASK = "run-task";

  /** The defaults of each kind of task. */
  public static final Entitlement OF_REQUEST = usual(Precedence.TASK, RUN_TASK);

  public static final Entitlement OF_JOB = usual(Precedence.JOB, "jobs");
  public static final Entitlement OF_SERVICE = usual(Precedence.SERVICE, Service.SCHEDULER);
  public static final Entitlement OF_DAEMON = usual(Precedence.DAEMON, "daemons");

  /** The lowest first. */
  public static final Comparator<Entitlement> BY_RANK =
      Comparator.comparingInt(Entitlement::precedence).thenComparingInt(Entitlement::priority);

  /** The group of a user's scheduler begins with this text. */
  public static final String KIT_GROUP = "scheduler:";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,100}");

  public Entitlement {
    Objects.requireNonNull(share, "share");
    Objects.requireNonNull(scheduler, "scheduler");
  }

  private static Entitlement usual(int precedence, String scheduler) {
    return new Entitlement(precedence, 0, DEFAULT_SHARE, scheduler);
  }

  /** The default of a group. Tasks that have it store none, so it must never change. */
  public static Entitlement ofGroup(String group) {
    if (group.startsWith("service:")) {
      return OF_SERVICE;
    } else if (group.startsWith("job:")) {
      return OF_JOB;
    } else if (group.startsWith(KIT_GROUP)) {
      String name = group.substring(KIT_GROUP.length());
      return new Entitlement(Precedence.TASK, 0, name, name);
    }
    return group.startsWith("daemon:") ? OF_DAEMON : OF_REQUEST;
  }

  /** The default of a service, before its tags. */
  public static Entitlement of(Service service) {
    return service.isDaemon() ? usual(Precedence.DAEMON, Service.SCHEDULER) : OF_SERVICE;
  }

  /** Whether its tasks are meant to end, unlike those of services and daemons. */
  public boolean runsToEnd() {
    return !scheduler.equals(OF_SERVICE.scheduler) && !scheduler.equals(OF_DAEMON.scheduler);
  }

  public Entitlement withScheduler(String other) {
    return new Entitlement(precedence, priority, share, other);
  }

  /** Whether its rank is strictly higher. */
  public boolean outranks(Entitlement other) {
    return BY_RANK.compare(this, other) > 0;
  }

  /** Those of the tags that set a precedence or a share. */
  public static List<Tag> tagsIn(List<Tag> tags) {
    return tags.stream()
        .filter(tag -> tag.key().equals(PRECEDENCE_TAG) || tag.key().equals(SHARE_TAG))
        .toList();
  }

  /**
   * Refuses a change of these tags where it would have no effect. Only a service applies them
   * later.
   *
   * @throws EcsException names the tags, and where they belong
   */
  public static void checkTagChange(Realm.Kind kind, List<Tag> before, List<Tag> after) {
    boolean isIgnored =
        kind == Realm.Kind.TASK
            ? !tagsIn(before).equals(tagsIn(after))
            : kind != Realm.Kind.SERVICE && !before.containsAll(tagsIn(after));
    if (isIgnored) {
      throw EcsException.invalid(
          "The tags %s and %s cannot be changed on a %s."
              + " Set them on a service, or in RunTask or StartTask.",
          PRECEDENCE_TAG, SHARE_TAG, kind.word().replace('-', ' '));
    }
    WorkOption.checkTagChange(kind, before, after);
  }

  /**
   * Applies the tags that set a precedence or a share. The default share of a team's work is its
   * own.
   *
   * @throws EcsException if one of them is not valid
   */
  public Entitlement with(List<Tag> tags) {
    Entitlement result = this;
    for (Tag tag : tags) {
      try {
        result = result.with(tag);
      } catch (IllegalArgumentException invalid) {
        throw EcsException.invalid("The tag %s is not valid: %s.", tag.key(), invalid.getMessage());
      }
    }
    Optional<Confinement> confinement = Confinement.in(tags);
    return confinement.isPresent() && result.share.equals(DEFAULT_SHARE)
        ? result.with(new Tag(SHARE_TAG, confinement.get().team()))
        : result;
  }

  private Entitlement with(Tag tag) {
    return switch (tag.key()) {
      case PRECEDENCE_TAG ->
          new Entitlement(Precedence.parse(tag.value()), priority, share, scheduler);
      case SHARE_TAG -> new Entitlement(precedence, priority, checkedName(tag.value()), scheduler);
      default -> this;
    };
  }

  /** Returns {@code name} if a share can have it, or throws {@link IllegalArgumentException}. */
  public static String checkedName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a name has 1 to 100 letters, digits, hyphens and underscores, not '%s'".formatted(name));
    }
    return name;
  }
}
