package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The webhook with real kubelets, see lab/kubernetes/README.md. */
@Tag("kubernetes")
@Tag("heavy")
class WebhookKubeletsIT {
  @Test
  void itStopsRacesAndRefusesNothingElse() throws Exception {
    assertHold("race devices preemption unlisted quota resize");
  }

  @Test
  @Tag("long")
  void itAgreesWithTheKubeletAndKeepsNominations() throws Exception {
    assertHold("jobs rivals kubelet");
  }

  @Test
  @Tag("long")
  void itLeavesToKubernetesWhatItCannotOrShallNotDecide() throws Exception {
    assertHold("expired silent stale storeless claims report-only selector");
  }

  @Test
  @Tag("long")
  void oneSchedulerNoticesNothingAndThreeFailNoPod() throws Exception {
    assertHold("differential crowd");
  }

  private static void assertHold(String cases) throws Exception {
    LabScript.requireFolder("K8S_BIN", "ORDINAL_KUBERNETES");
    LabScript.requireKubelets();
    LabScript.requireFolder("ETCD_BIN", "ORDINAL_ETCD");
    assertThat(LabScript.run("-c", "lab/kubernetes/webhook-kubelets.sh " + cases).lines())
        .filteredOn(line -> line.startsWith("holds: "))
        .hasSameSizeAs(cases.split(" "));
  }
}
