package dev.ordinal.agent.gpu;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GpuOfferTest {
  private static final GpuInventory FOUND =
      new FakeSmi(3)
          .with(0, "uuid", "GPU-aa")
          .with(1, "uuid", "GPU-bb")
          .with(2, "uuid", "GPU-cc")
          .with(2, "name", "NVIDIA TITAN X (Pascal)")
          .survey();
  private static final GpuInventory NONE =
      new FakeSmi(0).failing(6, "No devices were found").survey();

  private static GpuOffer offer(String asked, GpuInventory found, String... before) {
    List<String> ids = List.of(asked.split(",", -1));
    GpuOffer.checkForm(ids);
    return GpuOffer.of(ids, found, List.of(before));
  }

  @Test
  void theModelIsThatOfTheOfferedGpus() {
    assertThat(FOUND.model(List.of("GPU-aa", "1"))).contains("Tesla-T4");
    assertThat(FOUND.model(List.of("2"))).contains("NVIDIA-TITAN-X-Pascal");
  }

  @Test
  void mixedOrUnknownGpusHaveNoModel() {
    assertThat(FOUND.model(List.of("1", "2"))).isEmpty();
    assertThat(NONE.model(List.of("0"))).isEmpty();
  }

  @Test
  void allMeansTheUuidsUnlessTheInstanceKnowsAGpuByAnotherId() {
    assertThat(offer("all", FOUND, "1").ids()).containsExactly("GPU-aa", "1", "GPU-cc");
    assertThat(offer("all", NONE, "GPU-aa").ids()).containsExactly("GPU-aa");
    assertThatThrownBy(() -> offer("all", NONE)).hasMessageContaining("name the IDs");
  }

  @Test
  void idsStayAsTheyAreWritten() {
    assertThat(offer("0,GPU-b", FOUND))
        .isEqualTo(new GpuOffer(List.of("0", "GPU-b"), Optional.empty()));
  }

  @Test
  void allMeansThePartsOfAGpuInMigMode() {
    assertThat(offer("all", new FakeSmi(2).split().survey(), "GPU-a0", "0:1").ids())
        .containsExactly("GPU-a1", "MIG-m0", "0:1");
  }

  @Test
  void aLostGpuKeepsItsIdUnlessTheDriverIsContentWithoutIt() {
    GpuInventory troubled = new FakeSmi(1).failing(15, "").survey();
    assertThat(offer("all", troubled, "GPU-a0", "GPU-a1").ids())
        .containsExactly("GPU-a0", "GPU-a1");
    assertThat(offer("0,1", troubled, "0", "1").ids()).containsExactly("0", "1");
    assertThat(offer("all", new FakeSmi(1).survey(), "GPU-a0", "GPU-a1").ids())
        .containsExactly("GPU-a0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"4", "MIG-x", "GPU-", "0,0", "0,GPU-aa", "all,0", "0,,1"})
  void aWrongListIsRefused(String asked) {
    assertThatThrownBy(() -> offer(asked, FOUND))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("--gpus");
  }

  @Test
  void aMissingDriverOrALostGpuOnlyWarns() {
    assertThat(offer("0,1", NONE).ids()).containsExactly("0", "1");
    assertThat(offer("0,1", NONE).warning()).isPresent();
    assertThat(offer("0,3", FOUND, "0", "3").ids()).containsExactly("0");
    assertThat(offer("0,3", FOUND, "0", "3").warning()).isPresent();
  }
}
