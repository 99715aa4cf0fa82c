package dev.ordinal.server.access;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The right that each RPC method requires while access control is on. */
public enum Demand {
  NOTHING(
      "nothing",
      "ordinal.admin.v1.Access/Show",
      "grpc.health.v1.Health/Check",
      "grpc.health.v1.Health/List",
      "grpc.health.v1.Health/Watch",
      "grpc.reflection.v1.ServerReflection/ServerReflectionInfo"),
  SOME_RIGHT(
      "any right",
      "ordinal.store.v1.Store/OpenSession",
      "ordinal.store.v1.Store/FindMoment",
      "ordinal.store.v1.Store/Status",
      "ordinal.store.v1.Retention/Show"),
  READ(
      "`read` on the keys or the whole range",
      "ordinal.store.v1.Store/Read",
      "ordinal.store.v1.Store/ReadStream",
      "ordinal.store.v1.Store/ListHolders",
      "ordinal.store.v1.Placer/ListWaiting",
      "ordinal.store.v1.Lease/Trace"),
  SUBSCRIBE(
      "`subscribe` on each prefix; without prefixes on all keys",
      "ordinal.store.v1.Store/Subscribe"),
  TRANSACTION(
      "`read` on what is read or guarded, `write` on what is written, `allocate` on each candidate"
          + " pool; own session and leases",
      "ordinal.store.v1.Store/Commit",
      "ordinal.store.v1.Store/CommitStream"),
  PLACE(
      "`allocate` on the machines' prefixes, on named pools, and on the fixed beginning of each"
          + " template; `write` on the rows of tasks and reservations; else as for a transaction",
      "ordinal.store.v1.Placer/Place"),
  OWN_SESSION(
      "own session", "ordinal.store.v1.Store/CloseSession", "ordinal.store.v1.Store/QueryOutcome"),
  OWN_LEASES(
      "any right; own leases and sessions",
      "ordinal.store.v1.Lease/Grant",
      "ordinal.store.v1.Lease/Revoke",
      "ordinal.store.v1.Lease/KeepAlive",
      "ordinal.store.v1.Lease/TimeToLive"),
  GRANTED(
      "`admin` on the prefixes of the grants, on `ecs/` for the keys of task roles, and for"
          + " other rules on all keys",
      "ordinal.admin.v1.Access/Change"),
  ADMINISTRATOR(
      "`admin` on all keys",
      "ordinal.store.v1.Lease/List",
      "ordinal.store.v1.Retention/Change",
      "ordinal.backup.v1.Backup/Base",
      "ordinal.backup.v1.Backup/Follow",
      "ordinal.backup.v1.Backup/Track",
      "ordinal.admin.v1.Admin/ListMembers",
      "ordinal.admin.v1.Admin/ChangeMembers",
      "ordinal.admin.v1.Admin/TransferLeadership");

  private final String words;

  Demand(String words, String... methods) {
    this.words = words;
    for (String method : methods) {
      Table.BY_METHOD.put(method, this);
    }
  }

  /** A holder class, because enum constants are created before static fields. */
  private static final class Table {
    static final Map<String, Demand> BY_METHOD = new TreeMap<>();
  }

  /** The requirement as the documentation states it. */
  public String words() {
    return words;
  }

  /** The requirement of the method with this full name. Every method must have one. */
  public static Demand of(String method) {
    return Objects.requireNonNull(Table.BY_METHOD.get(method), () -> "no row for " + method);
  }

  /** All methods that have a row, ascending. */
  public static Iterable<String> methods() {
    return Table.BY_METHOD.keySet();
  }
}
