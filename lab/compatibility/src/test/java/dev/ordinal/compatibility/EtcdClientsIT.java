package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unmodified clients of etcd work on Ordinal, see lab/etcd/README.md. */
@Tag("etcd")
class EtcdClientsIT {
  private static final String ALL_HOLD = "(?m)^([1-9]\\d*) of \\1 hold$";

  @Test
  void etcdctlPrintsTheSameAsOnEtcd() throws Exception {
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");
    assertThat(LabScript.run("lab/etcd/etcdctl/compare.sh"))
        .contains("commands give the same output");
  }

  @Test
  @Tag("long")
  void theJavaClientWorks() throws Exception {
    Program.require("mvn", "ORDINAL_ETCD");
    assertThat(LabScript.run("lab/etcd/clients.sh", "jetcd")).containsPattern(ALL_HOLD);
  }

  @Test
  @Tag("long")
  void theNodeClientWorks() throws Exception {
    Program.require("npm", "ORDINAL_NODE");
    assertThat(LabScript.run("lab/etcd/clients.sh", "node")).containsPattern(ALL_HOLD);
  }

  @Test
  @Tag("long")
  void patroniFailsOverAndSwitchesBack() throws Exception {
    Program.require("patroni", "ORDINAL_PATRONI");
    Program.require("pg_ctlcluster", "ORDINAL_PATRONI");
    assertThat(LabScript.run("lab/etcd/patroni/failover.sh"))
        .contains("holds  the other server follows it");
  }
}
