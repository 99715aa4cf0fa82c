package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The charts' pods as processes, beside a bare API server. */
@Tag("kubernetes")
@Tag("heavy")
@Tag("long")
class ChartProcessesIT {
  @Test
  void aStoreIsFoundedOnceAndRestoredOnceWhateverIsLost() throws Exception {
    check("founding");
  }

  @Test
  void aStoreOfAnEarlierChartKeepsItsNamesAndItsData() throws Exception {
    check("adoption");
  }

  @Test
  void theWebhookNeedsNoLeaseServesNoStrangerAndOutwaitsASlowWebhook() throws Exception {
    check("webhook");
  }

  private static void check(String name) throws Exception {
    LabScript.requireFolder("K8S_BIN", "ORDINAL_KUBERNETES");
    LabScript.requireFolder("KUBELET_TOOLS", "ORDINAL_KUBERNETES");
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");
    assumeTrue(
        "required".equals(System.getenv("ORDINAL_NAMESPACES"))
            || "root".equals(System.getProperty("user.name")),
        "skipped: a network namespace needs root");
    assertThat(LabScript.run("lab/kubernetes/chart-processes.sh", name))
        .contains(name + " holds\n");
  }
}
