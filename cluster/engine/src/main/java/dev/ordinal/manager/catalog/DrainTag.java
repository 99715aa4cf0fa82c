package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.terminal.Durations;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** The tag that says how long the tasks of a service may finish their requests. */
@Internal
public final class DrainTag {
  /** The limit of Amazon's deregistration delay. */
  private static final Duration MAX = Duration.ofHours(1);

  private DrainTag() {}

  /** Empty: the service has no valid one. */
  public static Optional<Duration> of(Catalog seen, Service service) {
    return in(ServiceRecords.tags(seen, service)).flatMap(DrainTag::time);
  }

  private static Optional<Tag> in(List<Tag> tags) {
    return tags.stream().filter(tag -> tag.key().equals(Tags.DRAIN)).findFirst();
  }

  private static Optional<Duration> time(Tag tag) {
    try {
      return Optional.of(Durations.of(tag.value(), ChronoUnit.SECONDS))
          .filter(time -> !time.isNegative() && time.compareTo(MAX) <= 0);
    } catch (IllegalArgumentException invalid) {
      return Optional.empty();
    }
  }

  /** Throws {@link EcsException} if a resource would newly get the tag without its effect. */
  static void checkChange(Catalog seen, ResourceName resource, List<Tag> tags) {
    Tag added = in(tags).filter(tag -> !seen.tags(resource).contains(tag)).orElse(null);
    // A task inherits the tags of its service.
    if (added == null || resource.kind() == Realm.Kind.TASK) {
      return;
    } else if (resource.kind() != Realm.Kind.SERVICE) {
      throw EcsException.invalid(
          "The tag %s has no effect on a %s. Set it on a service.",
          Tags.DRAIN, resource.kind().word().replace('-', ' '));
    } else if (time(added).isEmpty()) {
      throw EcsException.invalid(
          "The tag %s is a time from 0 to 1h, such as 90s or 5m, not '%s'.",
          Tags.DRAIN, added.value());
    }
    Versions.require(seen, ClusterLevel.V0_10, "The tag " + Tags.DRAIN);
  }
}
