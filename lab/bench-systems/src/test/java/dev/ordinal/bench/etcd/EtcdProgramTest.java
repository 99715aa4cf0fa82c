package dev.ordinal.bench.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.bench.system.ProgramMissing;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class EtcdProgramTest {
  @Test
  void aCurrentVersionIsNamedAsItIs() {
    assertThat(EtcdProgram.version("etcd Version: 3.5.16")).isEqualTo("3.5.16");
    assertThat(EtcdProgram.version("etcd Version: 3.10.0-rc.1")).isEqualTo("3.10.0-rc.1");
  }

  @Test
  void anOldVersionIsSaidToBeOld() {
    assertThat(EtcdProgram.version("etcd Version: 3.4.23"))
        .isEqualTo("3.4.23, OLDER THAN 3.5: these are not the figures of a current etcd");
  }

  @Test
  void anotherProgramIsRefusedWithItsWords() {
    assertThatThrownBy(() -> EtcdProgram.find(Path.of("/bin/echo")))
        .isInstanceOf(ProgramMissing.class)
        .hasMessageContaining("is not etcd; it says 'echo");
  }
}
