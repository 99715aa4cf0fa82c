package dev.ordinal.kubernetes.pod;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * What the pods of the store's chart remember outside their volumes. An empty volume does not show
 * whether its node has voted, so each node of a store may be a founder on one volume only. Entries
 * are only ever added:
 *
 * <pre>
 * CLUSTER.NODE     the ticket of the volume that may found this node, or "started"
 * CLUSTER.domain   what follows POD.NAME-peers in the members' names
 * </pre>
 */
record Founding(UUID cluster, Map<String, String> entries) {
  private static final int NODES = 3;
  private static final String STARTED = "started";

  /** Notes that {@code node} wants to found the store on the empty volume with this ticket. */
  Founding claimed(int node, String ticket) {
    return with(node, ticket);
  }

  /**
   * Notes that {@code node} has data, or joins. If it has no entry, the store is older than this
   * record, and so any node may have voted.
   */
  Founding started(int node) {
    Founding next = this;
    for (int each = 1; each <= NODES && !entries.containsKey(key(node)); each++) {
      next = next.with(each, STARTED);
    }
    return next;
  }

  boolean allows(int node, String ticket) {
    return ticket.equals(entries.get(key(node)));
  }

  /** The first domain stays, because the members' names are in their data and certificates. */
  Founding withDomain(String domain) {
    return with("domain", domain);
  }

  Optional<String> domain() {
    return Optional.ofNullable(entries.get(key("domain")));
  }

  private Founding with(Object name, String value) {
    Map<String, String> next = new TreeMap<>(entries);
    next.putIfAbsent(key(name), value);
    return new Founding(cluster, next);
  }

  private String key(Object name) {
    return cluster + "." + name;
  }
}
