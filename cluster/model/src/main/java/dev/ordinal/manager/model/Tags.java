package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for the tags of a resource, with the limits of Amazon ECS. */
public final class Tags {
  /** With this tag, a request starts all of its tasks or none. */
  public static final Tag TOGETHER = new Tag("ordinal:together", "true");

  /** The key of a service's drain time. */
  @Internal public static final String DRAIN = "ordinal:drain";

  /** A service with the value {@code false} may leave the data of its local volumes behind. */
  @Internal public static final String STICKY = "ordinal:sticky";

  private static final int COUNT_MAX = 50;
  private static final int KEY_LENGTH_MAX = 128;
  private static final int VALUE_LENGTH_MAX = 256;
  private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{Z}\\p{N}_.:/=+\\-@]*");
  private static final String RESERVED = "aws:";

  /** Users may choose keys with the prefix {@code ordinal:}, so only likely typos are refused. */
  private static final Pattern LIKE_OWN =
      Pattern.compile(
          "(?i)ordinal:(pre[cs]e+d[ae]n[cs]e|shares?|time[-_]?(limit|out)|lost[-_]?after"
              + "|sticky|drain(ing)?([-_]?time(out)?)?)");

  private static final List<String> OWN_KEYS =
      Stream.concat(
              Stream.of(Entitlement.PRECEDENCE_TAG, Entitlement.SHARE_TAG, DRAIN, STICKY),
              Stream.of(WorkOption.values())
                  .filter(option -> option.scope() == WorkOption.Scope.TASK)
                  .map(WorkOption::tag))
          .toList();

  private Tags() {}

  /** From where a new task gets tags: the values of {@code propagateTags}. */
  public enum Propagation {
    TASK_DEFINITION,
    SERVICE,
    NONE
  }

  /**
   * Validates the tags of a request and returns them sorted by key.
   *
   * @throws EcsException names the tag that is not valid
   */
  public static List<Tag> checked(@Nullable List<Tag> asked) {
    List<Tag> tags = Lists.copyOrEmpty(asked);
    checkCount(tags.size());
    Set<String> keys = new HashSet<>();
    for (Tag tag : tags) {
      checkKey(tag.key());
      checkKnown(tag.key());
      checkText("value", tag.value(), VALUE_LENGTH_MAX);
      if (tag.key().equals(STICKY) && !List.of("true", "false").contains(tag.value())) {
        throw EcsException.invalid("The tag %s is true or false, not '%s'.", STICKY, tag.value());
      }
      if (!keys.add(tag.key())) {
        throw EcsException.invalid("The tag key '%s' is given twice.", tag.key());
      }
    }
    return merged(List.of(), tags);
  }

  /** Returns {@code present} with the tags of a request added or replaced. */
  public static List<Tag> with(List<Tag> present, List<Tag> asked) {
    List<Tag> all = merged(present, checked(asked));
    checkCount(all.stream().filter(tag -> !isReserved(tag.key())).count());
    return all;
  }

  /** Returns {@code present} without the keys of a request. */
  public static List<Tag> without(List<Tag> present, List<String> keys) {
    keys.forEach(Tags::checkKey);
    return present.stream().filter(tag -> !keys.contains(tag.key())).toList();
  }

  /** Both lists, sorted by key. For a key in both, {@code second} has the value. */
  public static List<Tag> merged(List<Tag> first, List<Tag> second) {
    SortedMap<String, Tag> byKey = new TreeMap<>();
    Stream.concat(first.stream(), second.stream()).forEach(tag -> byKey.put(tag.key(), tag));
    return List.copyOf(byKey.values());
  }

  /**
   * The tags that {@code enableECSManagedTags} adds to a task.
   *
   * @param service null: the task belongs to none
   */
  public static List<Tag> managed(String cluster, @Nullable String service) {
    Tag ofCluster = new Tag("aws:ecs:clusterName", cluster);
    return service == null
        ? List.of(ofCluster)
        : List.of(ofCluster, new Tag("aws:ecs:serviceName", service));
  }

  private static void checkCount(long count) {
    if (count > COUNT_MAX) {
      throw EcsException.invalid("A resource has at most %d tags, not %d.", COUNT_MAX, count);
    }
  }

  private static void checkKey(String key) {
    checkText("key", key, KEY_LENGTH_MAX);
    if (key.isEmpty()) {
      throw EcsException.invalid("A tag key should not be null or empty.");
    } else if (isReserved(key)) {
      throw EcsException.invalid("The tag key '%s' has the reserved prefix '%s'.", key, RESERVED);
    }
  }

  /** Only for new tags, so that a stored one can still be removed. */
  private static void checkKnown(String key) {
    if (LIKE_OWN.matcher(key).matches() && !OWN_KEYS.contains(key)) {
      throw EcsException.invalid(
          "The tag key '%s' would have no effect. Use one of %s.",
          key, String.join(", ", OWN_KEYS));
    }
  }

  private static boolean isReserved(String key) {
    return key.toLowerCase(Locale.ROOT).startsWith(RESERVED);
  }

  private static void checkText(String part, String text, int lengthMax) {
    if (text.codePointCount(0, text.length()) > lengthMax || !TEXT.matcher(text).matches()) {
      throw EcsException.invalid(
          "A tag %s has at most %d letters, digits, spaces and _.:/=+-@, not '%s'.",
          part, lengthMax, text);
    }
  }
}
