package dev.ordinal.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class JvmMemoryTest {
  private static final long MIB = 1 << 20;

  @Test
  void tooLittleMemoryIsRefusedWithWhatToType() {
    new JvmMemory(192 * MIB, 48 * MIB, 512 * MIB).require(Profile.SMALL);
    assertRefused(new JvmMemory(192 * MIB, 128 * MIB, 4096 * MIB), "ORDINAL_JAVA_OPTS=-Xmx1024m");
    assertRefused(new JvmMemory(1024 * MIB, 48 * MIB, 4096 * MIB), "MaxDirectMemorySize=128m");
    assertRefused(new JvmMemory(1024 * MIB, 128 * MIB, 512 * MIB), "container has 512 MiB");
  }

  private static void assertRefused(JvmMemory memory, String advice) {
    assertThatThrownBy(() -> memory.require(Profile.LARGE))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageContaining(advice);
  }

  @Test
  void threadsDoNotGrowWithTheMachineBeyondTheProfile() {
    assertThat(Profile.SMALL.clientThreads(1)).isEqualTo(1);
    assertThat(Profile.SMALL.clientThreads(256)).isEqualTo(4);
    assertThat(Profile.LARGE.clientThreads(256)).isEqualTo(16);
  }
}
