package dev.ordinal.manager.agents;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.testing.TestManager;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerManagersIT {
  @Test
  void aCredentialAdmitsOneRequestAtOneManagerOnce(@TempDir Path folder) {
    try (TestManager site = TestManager.start(folder);
        OrdinalClient client = OrdinalClient.builder(site.storeAddresses()).build();
        ClusterStore store = new ClusterStore(client);
        Presence presence = new Presence(client);
        PeerManagers sender = new PeerManagers(store, presence, new SecureRandom());
        PeerManagers receiver = new PeerManagers(store, presence, new SecureRandom())) {
      sender.listensAt(URI.create("http://127.0.0.1:1"));
      receiver.listensAt(URI.create("http://127.0.0.1:2"));
      String id = PeerManagers.managerOf(receiver.nameConnection()).orElseThrow();
      String credential = sender.credential(id, "request");
      assertThatThrownBy(() -> receiver.admit(credential, "other")).hasMessageContaining("signed");
      assertThatThrownBy(() -> sender.admit(credential, "request")).hasMessageContaining("signed");
      receiver.admit(credential, "request");
      assertThatThrownBy(() -> receiver.admit(credential, "request"))
          .hasMessageContaining("used before");
    }
  }
}
