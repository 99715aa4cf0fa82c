package dev.ordinal.client;

import java.util.List;

/** Implements {@link AccessControl}, by leaving out the entries that its types cannot represent. */
record NarrowedAccess(AccessEntries entries) implements AccessControl {
  @Override
  public AccessRules rules() {
    AccessEntries.Listing all = entries.list();
    return new AccessRules(all.identity(), narrow(all.rules()));
  }

  @Override
  public OrderId change(List<AccessRule> add, List<AccessRule> remove) {
    return apply(add, remove).order();
  }

  @Override
  public AccessChange apply(List<AccessRule> add, List<AccessRule> remove) {
    return narrow(entries.apply(add, remove, false));
  }

  @Override
  public AccessChange force(List<AccessRule> add, List<AccessRule> remove) {
    return narrow(entries.apply(add, remove, true));
  }

  @Override
  public AccessChange revoke(List<AccessRule> rules, boolean force) {
    return narrow(entries.revoke(rules, force));
  }

  private static AccessChange narrow(AccessEntries.Change change) {
    return new AccessChange(
        change.order(),
        change.unchanged(),
        narrow(change.alreadyPresent()),
        narrow(change.notFound()),
        change.skippedKeys());
  }

  private static List<AccessRule> narrow(List<AccessEntry> all) {
    return all.stream().filter(AccessRule.class::isInstance).map(AccessRule.class::cast).toList();
  }
}
