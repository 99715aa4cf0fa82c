package dev.ordinal.server.wiring;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.consensus.log.Identity;
import dev.ordinal.server.config.Members;
import dev.ordinal.server.config.Profile;
import dev.ordinal.server.data.Repair;
import dev.ordinal.server.net.EventLoops;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateSupplierTest {
  @TempDir private Path folder;

  /** Else a replica that waits for dead members could not be stopped in order. */
  @Test
  void doesNotWaitForOthersOnceItIsClosed() {
    Members nobodyThere = Members.parse("1=127.0.0.1:1/127.0.0.1:1,2=127.0.0.1:1/127.0.0.1:1");
    Identity identity = Identity.newcomer(UUID.randomUUID(), UUID.randomUUID(), 1);
    Repair.Need wanted =
        new Repair.Need(identity, Profile.SMALL, nobodyThere, 5, folder.resolve("former"));
    StateSupplier supplier = new StateSupplier(folder, () -> new EventLoops("test", 1), () -> true);
    assertThatThrownBy(() -> supplier.fetch(wanted))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed before a snapshot arrived");
  }
}
