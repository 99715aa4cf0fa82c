package dev.ordinal.node.verb;

import dev.ordinal.client.internal.tls.Pem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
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

/** A new token, and the join ports that take it. */
record Invitation(JoinToken token, List<String> servers) {
  /** A server's token gives all keys of the cluster, so it ends sooner. */
  static Duration usualLife(Role role) {
    return role == Role.SERVER ? Duration.ofHours(1) : Duration.ofDays(1);
  }

  static Invitation create(ServerAccess server, Tokens.Terms terms) {
    NodeSettings.requireCluster(terms.cluster());
    Catalog seen = new SnapshotCatalog(server.client().snapshot());
    String _ = seen.activeCluster(terms.cluster());
    if (terms.ephemeral().isPresent()) {
      Versions.require(seen, ClusterLevel.V0_10, "An ephemeral worker");
    }
    String pin = JoinToken.pinOf(Pem.read(server.folder().authority()));
    return new Invitation(
        server.tokens().create(terms, pin, Instant.now()),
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
