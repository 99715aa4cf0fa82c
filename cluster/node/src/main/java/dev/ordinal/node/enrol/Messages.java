package dev.ordinal.node.enrol;

import dev.ordinal.manager.model.Realm;
import dev.ordinal.node.folder.Endpoints;
import dev.ordinal.node.folder.KeyBundle;
import dev.ordinal.node.folder.Role;
import dev.ordinal.server.data.StoreLineage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The paths of the join port, and the JSON that they take and return. */
public final class Messages {
  /** The only path without TLS: the caller checks the answer against the pin of its token. */
  static final String AUTHORITY = "/v1/authority";

  static final String JOIN = "/v1/join";
  static final String SERVERS = "/v1/servers";
  static final String HISTORY = "/v1/history";
  static final String LOG_END = "/v1/log-end";
  static final String ANNOUNCE = "/v1/announce";
  static final String REMOVE = "/v1/remove";

  static final String CREDENTIALS = "/v1/credentials";
  static final String CONFIRM = "/v1/confirm";
  static final String OFFER = "/v1/offer";
  static final String SUCCESSOR = "/v1/successor";
  static final String METRICS = "/metrics";

  private Messages() {}

  /** A request to join; {@code now} is the time on the caller's clock. */
  record Join(
      String token, String machineKey, String name, Role role, Endpoints endpoints, Instant now) {}

  /** What a new machine needs; a worker gets no {@code server}. */
  record Welcome(
      String authority,
      String cluster,
      Realm realm,
      Duration certificateLife,
      String agentSecret,
      List<Endpoints> servers,
      Optional<ForServer> server) {}

  /** The place of a new server in the store, and the texts of the cluster's key files. */
  record ForServer(
      StoreLineage store,
      int replica,
      String authorityKey,
      String clusterKey,
      String secretKey,
      Optional<KeyBundle> bundle) {}

  /**
   * A machine, which proves itself by its own key. No key of the cluster reveals that. That key is
   * never replaced, so a server also needs a valid {@code agentSecret}: it misses no rotation.
   */
  record Holder(String name, String machineKey, String agentSecret) {}

  /** A machine's part of a revision of the keys. Only a server gets the {@code bundle}. */
  record Credentials(
      long revision, String authority, String agentSecret, Optional<KeyBundle> bundle) {}

  /** Says that a machine has installed this revision. */
  record Confirm(Holder holder, long revision) {}

  /**
   * A proposal for the next keys. The {@code first} server saves it in the backup, and the others
   * must find it there.
   */
  record Offer(Holder holder, KeyBundle bundle, boolean first) {}

  /** Tells a former server that its cluster goes on at {@code host}. */
  record Successor(UUID history, String host, String proof) {}

  /** A machine, which proves itself by the secret of its agent. */
  record Caller(String name, String secret) {}

  /**
   * The present servers; none if the caller is not {@code known}. It stops only with {@code
   * removedAt}. {@code keysDue} tells it to fetch its {@link Credentials}.
   */
  record Servers(
      boolean known,
      List<Endpoints> servers,
      Optional<Instant> removedAt,
      Optional<Boolean> keysDue) {}

  /** What a machine says of itself at its start, and when its address changes. */
  record Announce(Caller caller, String host, String version) {}

  /** The history of a server's replica. A server tells it also while the store is down. */
  record History(UUID id) {}

  /** A request for the next step of a removal; {@code force} stops the machine's tasks. */
  record Remove(Caller caller, String name, boolean force) {}

  /** The state of a change, with a sentence for the user. */
  public record Progress(boolean done, String text) {}
}
