package dev.ordinal.compatibility;

import dev.ordinal.local.Launcher;
import dev.ordinal.testbed.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@link RecordedStore} on the data of each release. That data fixes the ports of its
 * replicas. So the check runs in a network namespace of its own, where the system allows one.
 */
class ReleasedDataIT {
  private static final String IN_OWN_NETWORK =
      """
      PATH=$PATH:/usr/sbin:/sbin
      unshare -rn ip link set lo up || exec "$@"
      exec unshare -rn sh -c 'ip link set lo up && exec "$@"' sh "$@"
      """;

  @TempDir private Path folder;

  @Test
  void aStoreKeepsEveryRowAtEveryOrderIdAndItsBackupRestores() throws Exception {
    Release.last().unpackData(folder);
    check(Release.last());
  }

  @Tag("upgrade")
  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#all")
  void theLogOfAKilledReplicaIsReplayedWithItsOwnVerdicts(Release release) throws Exception {
    release.unpackCrash(folder);
    check(release);
  }

  @Tag("upgrade")
  @Tag("long")
  @ParameterizedTest
  @MethodSource("dev.ordinal.compatibility.Release#older")
  void theDataOfAnOlderReleaseIsKeptToo(Release release) throws Exception {
    release.unpackData(folder);
    check(release);
  }

  private void check(Release release) throws Exception {
    // The first call trains the caches, which should not happen in the middle of the check.
    Launcher _ = Scope.CURRENT.replicas();
    Launcher check = Scope.CURRENT.test(RecordedStore.class);
    List<String> command = new ArrayList<>(List.of("sh", "-c", IN_OWN_NETWORK, "sh"));
    command.addAll(check.command(List.of(folder.toString(), release.name())));
    Program.run(0, new ProcessBuilder(command).redirectErrorStream(true));
  }
}
