package dev.ordinal.server.wiring;

import dev.ordinal.consensus.log.Identity;
import dev.ordinal.server.config.EtcdSettings;
import dev.ordinal.server.config.ServerConfig;
import dev.ordinal.server.data.DataFolder;
import dev.ordinal.server.net.NodeAddress;
import dev.ordinal.server.peer.BootHistory;
import dev.ordinal.server.peer.PeerIdentity;
import dev.ordinal.server.peer.RequiredLevel;

/** What a replica tells its peers about itself. */
final class OwnIdentity {
  private OwnIdentity() {}

  static PeerIdentity of(
      DataFolder folder, ServerConfig config, NodeAddress address, RequiredLevel required) {
    Identity owner = folder.identity();
    PeerIdentity.Disk disk =
        new PeerIdentity.Disk(
            owner.incarnation(),
            BootHistory.note(
                folder.bootHistory(), folder.log().boot(), folder.recovered().writeGroup()),
            folder.profile().label());
    EtcdSettings etcd = config.etcd();
    boolean tls = config.tls().clients().credentials() != null;
    return new PeerIdentity(
        owner.clusterId(),
        owner.historyId(),
        config.node().number(),
        disk,
        address,
        required,
        etcd == null ? "" : etcd.url(address.clients(), tls));
  }
}
