package dev.ordinal.server.etcd.gateway;

import com.google.common.collect.ImmutableMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The gateway's paths, and the gRPC methods that they stand for. */
final class GatewayPaths {
  private static final Pattern VERSIONED = Pattern.compile("/v3(?:beta|alpha)?/(.+)");

  private static final Map<String, String> METHODS =
      ImmutableMap.<String, String>builder()
          .put("kv/range", "etcdserverpb.KV/Range")
          .put("kv/put", "etcdserverpb.KV/Put")
          .put("kv/deleterange", "etcdserverpb.KV/DeleteRange")
          .put("kv/txn", "etcdserverpb.KV/Txn")
          .put("kv/compaction", "etcdserverpb.KV/Compact")
          .put("watch", "etcdserverpb.Watch/Watch")
          .put("lease/grant", "etcdserverpb.Lease/LeaseGrant")
          .put("lease/revoke", "etcdserverpb.Lease/LeaseRevoke")
          .put("kv/lease/revoke", "etcdserverpb.Lease/LeaseRevoke")
          .put("lease/keepalive", "etcdserverpb.Lease/LeaseKeepAlive")
          .put("lease/timetolive", "etcdserverpb.Lease/LeaseTimeToLive")
          .put("kv/lease/timetolive", "etcdserverpb.Lease/LeaseTimeToLive")
          .put("lease/leases", "etcdserverpb.Lease/LeaseLeases")
          .put("kv/lease/leases", "etcdserverpb.Lease/LeaseLeases")
          .put("cluster/member/list", "etcdserverpb.Cluster/MemberList")
          .put("maintenance/alarm", "etcdserverpb.Maintenance/Alarm")
          .put("maintenance/status", "etcdserverpb.Maintenance/Status")
          .put("maintenance/defragment", "etcdserverpb.Maintenance/Defragment")
          .put("maintenance/hash", "etcdserverpb.Maintenance/Hash")
          .put("maintenance/hashkv", "etcdserverpb.Maintenance/HashKV")
          .put("maintenance/snapshot", "etcdserverpb.Maintenance/Snapshot")
          .put("maintenance/downgrade", "etcdserverpb.Maintenance/Downgrade")
          .put("maintenance/transfer-leadership", "etcdserverpb.Maintenance/MoveLeader")
          .put("auth/status", "etcdserverpb.Auth/AuthStatus")
          .put("auth/authenticate", "etcdserverpb.Auth/Authenticate")
          .put("lock/lock", "v3lockpb.Lock/Lock")
          .put("lock/unlock", "v3lockpb.Lock/Unlock")
          .put("election/campaign", "v3electionpb.Election/Campaign")
          .put("election/proclaim", "v3electionpb.Election/Proclaim")
          .put("election/leader", "v3electionpb.Election/Leader")
          .put("election/observe", "v3electionpb.Election/Observe")
          .put("election/resign", "v3electionpb.Election/Resign")
          .buildOrThrow();

  private GatewayPaths() {}

  /** The full name of the method at {@code path}, which may not be served; null if it has none. */
  static @Nullable String methodAt(String path) {
    Matcher versioned = VERSIONED.matcher(path);
    if (!versioned.matches()) {
      return null;
    }
    String rest = versioned.group(1);
    if (METHODS.containsKey(rest)) {
      return METHODS.get(rest);
    }
    if (rest.startsWith("auth/")) {
      return "etcdserverpb.Auth/" + rest.substring("auth/".length());
    }
    return rest.startsWith("cluster/")
        ? "etcdserverpb.Cluster/" + rest.substring("cluster/".length())
        : null;
  }
}
