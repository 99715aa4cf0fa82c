package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GpuOfferTest {
  private static final GpuInventory FOUND =
      GpuInventory.parse(
          "0, GPU-aa, Tesla T4\n1, GPU-bb, Tesla T4\n2, GPU-cc, NVIDIA TITAN X (Pascal)\n");
  private static final GpuInventory NONE = GpuInventory.parse("No devices were found");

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
    assertThat(FOUND.model(List.of("1", "GPU-x"))).isEmpty();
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
    assertThat(offer("0,GPU-b,MIG-x", FOUND))
        .isEqualTo(new GpuOffer(List.of("0", "GPU-b", "MIG-x"), Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"4", "GPU-", "0,0", "0,GPU-aa", "all,0", "0,,1"})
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
