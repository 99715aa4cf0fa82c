package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Ledger.Moment;
import dev.ordinal.kubernetes.plan.Observation.ClaimState;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Subject.ClaimName;
import dev.ordinal.kubernetes.plan.Subject.DeviceName;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class DevicesTest extends LedgerFixture {
  private static final DeviceName FIRST = new DeviceName("gpu.io/rack/1/d0");
  private static final DeviceName SECOND = new DeviceName("gpu.io/rack/1/d1");

  private static ClaimState claim(String name, long version, DeviceName... devices) {
    return new ClaimState(new ClaimName("test", name), "uid", version, List.of(devices));
  }

  private Transaction admission(ClaimState wanted) {
    return new Devices(ledger()).admission(wanted);
  }

  private void correct(Observation seen) {
    correct(new Correction(ledger(), Moment.NONE), seen);
  }

  @Test
  void ofTwoClaimsThatRaceOnlyOneGetsTheDevice() {
    Transaction late = admission(claim("b", 1, SECOND, FIRST));
    assertThat(commits(admission(claim("a", 1, FIRST)))).isTrue();
    assertThat(commits(late)).isFalse();
    assertThat(commits(admission(claim("b", 1, SECOND, FIRST)))).isFalse();
    assertThat(new Devices(ledger()).taken(claim("b", 1, SECOND, FIRST))).contains(FIRST);
    assertThat(new Devices(ledger()).taken(claim("a", 1, SECOND, FIRST))).isEmpty();
    assertThat(commits(admission(claim("a", 1, SECOND, FIRST)))).isTrue();
  }

  @Test
  void aDeviceIsHeldWhileItsAllocationCanTakeEffect() {
    assertThat(commits(admission(claim("a", 5, FIRST)))).isTrue();
    assertThat(commits(admission(claim("a", 4, FIRST)))).as("a late request").isTrue();
    correct(claim("a", 5));
    assertThat(commits(admission(claim("b", 1, FIRST)))).isFalse();
    correct(claim("a", 6));
    assertThat(commits(admission(claim("b", 1, FIRST)))).isTrue();
  }

  @Test
  void onlyAnAllocationThatNeverTookEffectLapses() {
    assertThat(commits(admission(claim("a", 1, FIRST)))).isTrue();
    assertThat(commits(admission(claim("b", 1, SECOND)))).isTrue();
    Correction later = new Correction(ledger(), ledger().moment());
    correct(later, claim("a", 2, FIRST));
    correct(later, claim("b", 1));
    assertThat(new Devices(ledger()).taken(claim("c", 1, SECOND, FIRST))).contains(FIRST);
  }

  @Test
  void allocationsWithoutAnAdmissionAreRecordedAndLeaveNothingBehind() {
    correct(claim("a", 2, FIRST));
    correct(claim("b", 2, FIRST));
    correct(new Missing(FIRST));
    correct(claim("a", 3));
    assertThat(commits(admission(claim("c", 1, FIRST)))).isFalse();
    assertThat(ledger().subjects()).containsExactly(new ClaimName("test", "b"), FIRST);
    correct(new Missing(new ClaimName("test", "b")));
    correct(new Missing(FIRST));
    assertThat(ledger().subjects()).isEmpty();
  }

  @Test
  void sharesAndAdministrativeAccessHoldNoDevice() {
    String json =
        """
        {"metadata": {"namespace": "test", "name": "a", "uid": "uid", "resourceVersion": "3"},
         "status": {"allocation": {"devices": {"results": [
           {"driver": "gpu.io", "pool": "rack/1", "device": "d0"},
           {"driver": "gpu.io", "pool": "rack/1", "device": "d1", "adminAccess": true},
           {"driver": "gpu.io", "pool": "rack/1", "device": "d2", "shareID": "1"}]}}}}
        """;
    ResourceClaim parsed = new KubernetesSerialization().unmarshal(json, ResourceClaim.class);
    assertThat(ClaimState.of(parsed)).isEqualTo(claim("a", 3, FIRST));
  }
}
