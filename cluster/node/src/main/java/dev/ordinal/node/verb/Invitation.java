package dev.ordinal.node.verb;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.node.enrol.ProfileFolder;
import dev.ordinal.node.enrol.ServerAccess;
import dev.ordinal.node.folder.NodeSettings;
import dev.ordinal.node.folder.Port;
import dev.ordinal.node.folder.Role;
import dev.ordinal.node.registry.JoinToken;
import dev.ordinal.node.registry.Tokens;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A new token, and the join ports that take it. */
record Invitation(JoinToken token, List<String> servers) {
  /** A server's token gives all keys of the cluster, so it ends sooner. */
  static Duration usualLife(Role role) {
    return role == Role.SERVER ? Duration.ofHours(1) : Duration.ofDays(1);
  }

  static Invitation create(
      ServerAccess server, Role role, String cluster, Duration life, Optional<Integer> uses) {
    NodeSettings.requireCluster(cluster);
    String active = new SnapshotCatalog(server.client().snapshot()).activeCluster(cluster);
    String pin = JoinToken.pinOf(Pem.read(server.folder().authority()));
    return new Invitation(
        server.tokens().create(new Tokens.Terms(role, active, life, uses), pin, Instant.now()),
        server.folder().servers().stream().map(each -> each.address(Port.JOIN)).toList());
  }

  String text() {
    return "To add a %s, run this on it before %s:%n  ordinal node join %s%s --token %s%s"
        .formatted(
            token.role(),
            token.expiry(),
            ProfileFolder.quoted(String.join(",", servers)),
            token.role() == Role.SERVER ? " --server" : "",
            token.text(),
            token.role() == Role.WORKER ? " -- --docker" : "");
  }
}
