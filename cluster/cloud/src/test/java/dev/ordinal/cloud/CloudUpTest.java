package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CloudUpTest {
  @Test
  void oneInstanceIsNamedInTheSingular() {
    assertThat(CloudUp.ready(1)).isEqualTo("ready: 1 container instance in the cluster default");
    assertThat(CloudUp.ready(3)).isEqualTo("ready: 3 container instances in the cluster default");
  }
}
