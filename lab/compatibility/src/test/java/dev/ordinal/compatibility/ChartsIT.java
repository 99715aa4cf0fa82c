package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The archive's image and charts on real kubelets. lab/kubernetes/charts.sh has the cases. */
@Tag("kubernetes")
@Tag("heavy")
class ChartsIT {
  @Test
  void theWebhookInstallsUnderStrictPoliciesAndItsRemovalBlocksNoPod() throws Exception {
    check("install");
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {"life-cycle", "failures", "certificates", "repairs", "store", "manifests"})
  void theCaseHolds(String name) throws Exception {
    check(name);
  }

  private static void check(String name) throws Exception {
    LabScript.requireKubelets();
    assertThat(LabScript.run("lab/kubernetes/charts.sh", name)).contains(name + " holds\n");
  }
}
