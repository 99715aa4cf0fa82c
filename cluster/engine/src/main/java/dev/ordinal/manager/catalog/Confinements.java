package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Stores the default sizes of shares, and derives the {@link Confinement} of new work from them.
 */
@Internal
public final class Confinements {
  /** By cluster and share. */
  public static final Shelf<DefaultSize> DEFAULTS = new Shelf<>("default-sizes", DefaultSize.class);

  private static final Pattern SERVICE = Pattern.compile(Service.GROUP + "[\\w-]{1,255}");

  private Confinements() {}

  /** Returns the defaults that the operator has set, by share. */
  public static SortedMap<String, DefaultSize> stored(Catalog seen, String cluster) {
    SortedMap<String, DefaultSize> all = new TreeMap<>();
    Shelf<DefaultSize> shelf = DEFAULTS.in(cluster);
    shelf
        .names(seen, "")
        .forEach(share -> seen.on(shelf, share).ifPresent(size -> all.put(share, size)));
    return all;
  }

  /** Returns the operator's default, or else the usual one, as far as the ceiling allows it. */
  public static DefaultSize defaults(Catalog seen, String cluster, String share) {
    DefaultSize wanted = seen.on(DEFAULTS.in(cluster), share).orElse(DefaultSize.USUAL);
    Resources ceiling = Sharing.policy(seen, cluster).quota(share).ceiling();
    return new DefaultSize(
        Math.clamp(ceiling.cpu(), DefaultSize.LEAST.cpu(), wanted.cpu()),
        Math.clamp(ceiling.memory(), DefaultSize.LEAST.memory(), wanted.memory()));
  }

  /**
   * Returns the confinement of new work that asks for this share; empty unless a team asks.
   *
   * @throws EcsException if the share is another's
   */
  public static Optional<Confinement> of(Catalog seen, Ownership caller, String asked) {
    if (!caller.isOfTeam()) {
      return Optional.empty();
    }
    String share = caller.shareOf(asked);
    return Optional.of(
        new Confinement(share, defaults(seen, caller.cluster(), share), caller.usesHost()));
  }

  /** Returns the tags of a new task or service with their confinement. */
  public static List<Tag> addTo(List<Tag> tags, Catalog seen, Ownership caller) {
    return of(seen, caller, Entitlement.OF_REQUEST.with(tags).share())
        .map(each -> each.addTo(tags))
        .orElse(tags);
  }

  /** Whether a task that has no confinement belongs to work that has one. */
  public static boolean isMissing(Catalog seen, Task task) {
    String group = task.group();
    if (SERVICE.matcher(group).matches()) {
      ResourceName service =
          ResourceName.ofService(task.clusterName(), group.substring(Service.GROUP.length()));
      return Confinement.in(seen.tags(service)).isPresent();
    }
    // Stored tasks of a team's job may have this variable as their only mark.
    return task.overrides().containerOverrides().stream()
        .flatMap(each -> each.environment() == null ? Stream.empty() : each.environment().stream())
        .anyMatch(each -> Confinement.VARIABLE.equals(each.name()));
  }
}
