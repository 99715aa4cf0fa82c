package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The largest answers, deletions and leases on the smallest replicas, see lab/etcd/README.md. */
@Tag("etcd")
@Tag("long")
@Tag("heavy")
class EtcdBulkIT {
  @Test
  void whatCanBeWrittenCanBeReadWatchedDeletedAndRestored() throws Exception {
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");
    assertThat(LabScript.run("lab/etcd/bulk.sh")).endsWith("all hold\n");
  }
}
