package dev.ordinal.node.enrol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.SnapshotCatalog;
import dev.ordinal.manager.catalog.VolumeHomes;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.placement.VolumeHome;
import dev.ordinal.node.folder.NodeFolder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EphemeralWorkersIT {
  @Test
  void aWorkerStaysUntilTheDataOfItsServiceIsReleased() {
    VolumeHome home =
        new VolumeHome(
            "shop", "db", "i1", "w1", new TreeSet<>(List.of("data")), 1, 0, new Moment(0));
    try (EmbeddedStore store = EmbeddedStore.start()) {
      assertThat(mustStayWith(store, home)).isTrue();
      assertThat(mustStayWith(store, home.released(new Moment(1)))).isFalse();
    }
  }

  private static boolean mustStayWith(EmbeddedStore store, VolumeHome home) {
    boolean _ =
        new DirectStore(store.client())
            .change(draft -> {
              VolumeHomes.put(draft, home);
              return true;
            });
    return EphemeralWorkers.mustStay(new SnapshotCatalog(store.client().snapshot()), "shop", "i1");
  }

  @Test
  void workersHaveAnHourToReconnectAfterARestore(@TempDir Path dir) {
    NodeFolder folder = new NodeFolder(dir);
    UUID history = new UUID(1, 2);
    assertThat(EphemeralWorkers.isInGrace(folder, history, Instant.EPOCH)).isFalse();

    folder.markRestored(history, "a backup");
    Instant end = folder.restoredAt(history).orElseThrow().plus(Duration.ofHours(1));
    assertThat(EphemeralWorkers.isInGrace(folder, history, end.minusSeconds(1))).isTrue();
    assertThat(EphemeralWorkers.isInGrace(folder, history, end)).isFalse();
  }
}
