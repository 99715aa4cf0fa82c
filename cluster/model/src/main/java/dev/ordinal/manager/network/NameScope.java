package dev.ordinal.manager.network;

import dev.ordinal.common.Internal;

/**
 * The tasks that ask one resolver, and so get the same answers.
 *
 * @param namespace theirs in Service Connect; empty: they have none
 * @param team empty: they have none
 */
@Internal
public record NameScope(String namespace, String team) {
  public static final NameScope PLAIN = new NameScope("", "");

  /** Reads an {@link #id}. */
  public static NameScope of(String id) {
    int at = id.indexOf('@');
    return at < 0
        ? new NameScope(id, "")
        : new NameScope(id.substring(0, at), id.substring(at + 1));
  }

  /** Names it in the pool of resolvers. */
  public String id() {
    return hasTeam() ? namespace + "@" + team : namespace;
  }

  public boolean hasTeam() {
    return !team.isEmpty();
  }
}
