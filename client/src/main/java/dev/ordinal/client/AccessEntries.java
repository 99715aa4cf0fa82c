package dev.ordinal.client;

import java.util.List;

/** As {@link AccessControl}, for every kind of {@link AccessEntry}. */
public interface AccessEntries {
  /** See {@link AccessControl#rules}. */
  Listing list();

  /** See {@link AccessControl#apply} and {@link AccessControl#force}. */
  Change apply(List<? extends AccessEntry> add, List<? extends AccessEntry> remove, boolean force);

  /** See {@link AccessControl#revoke}. */
  Change revoke(List<? extends AccessEntry> rules, boolean force);

  /** See {@link AccessRules}. */
  record Listing(String identity, List<AccessEntry> rules) {
    public Listing {
      rules = List.copyOf(rules);
    }
  }

  /** See {@link AccessChange}. */
  record Change(
      OrderId order,
      boolean unchanged,
      List<AccessEntry> alreadyPresent,
      List<AccessEntry> notFound,
      List<String> skippedKeys) {
    public Change {
      alreadyPresent = List.copyOf(alreadyPresent);
      notFound = List.copyOf(notFound);
      skippedKeys = List.copyOf(skippedKeys);
    }
  }
}
