package dev.ordinal.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.server.net.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class AddressingTest {
  private static final NodeAddress UNDIALLABLE = NodeAddress.parse("replica_1:7101/replica_1:7001");

  private final Addressing place =
      new Addressing(UNDIALLABLE, null, null, new Addressing.Metrics.Nowhere(), List.of(), null);

  @Test
  void whoIsWhereNobodyCanDialItStaysThere() {
    assertThat(place.endpoints(UNDIALLABLE).address()).isEqualTo(UNDIALLABLE);
  }

  @Test
  void nobodyMovesToWhereNobodyCanDialIt() {
    NodeAddress before = NodeAddress.parse("10.0.0.1:7101/10.0.0.1:7001");
    assertThatThrownBy(() -> place.endpoints(before))
        .isInstanceOf(ConfigRefused.class)
        .hasMessageStartingWith("address: others cannot dial 'replica_1:7101'");
    assertThatThrownBy(() -> place.endpoints(null)).isInstanceOf(ConfigRefused.class);
  }
}
