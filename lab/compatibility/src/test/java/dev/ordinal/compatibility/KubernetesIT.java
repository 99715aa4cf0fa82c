package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A real control plane on three replicas, see lab/kubernetes/README.md. */
@Tag("kubernetes")
@Tag("heavy")
class KubernetesIT {
  @Test
  void kubernetesRunsOnEtcdsApi() throws Exception {
    LabScript.requireFolder("K8S_BIN", "ORDINAL_KUBERNETES");
    assertThat(LabScript.run("lab/kubernetes/kubernetes.sh", "ordinal", "--tls"))
        .endsWith("24 of 24 hold\n");
  }

  @Test
  void theWebhookChargesWhatTheSchedulerNeeds() throws Exception {
    assertThat(webhook("requests")).contains("the scheduler agrees on 60 shapes");
  }

  @Test
  @Tag("long")
  void noNodeIsOverbookedWhileProgramsAreKilled() throws Exception {
    assertThat(webhook("faults")).contains("no node was overbooked");
  }

  @Test
  @Tag("long")
  void noNodeIsOverbookedWhenTheStoreLosesItsData() throws Exception {
    assertThat(webhook("faults --long")).contains("no node was overbooked");
  }

  private static String webhook(String arguments) throws Exception {
    LabScript.requireFolder("K8S_BIN", "ORDINAL_KUBERNETES");
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");
    return LabScript.run("-c", "lab/kubernetes/webhook.sh " + arguments);
  }

  @Test
  @Tag("long")
  void aLargeClusterComesBackAfterARestartAndAKilledLeader() throws Exception {
    LabScript.requireFolder("K8S_BIN", "ORDINAL_KUBERNETES");
    // Without the optimising compiler, TLS is too slow for 500 MB.
    assertThat(LabScript.run("-c", "ORDINAL_BRIEF= lab/kubernetes/large.sh"))
        .endsWith("the cluster came back\n");
  }
}
