package dev.ordinal.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.UUID;
import org.junit.jupiter.api.Test;

class SuccessionTest {
  private final UUID first = UUID.nameUUIDFromBytes(new byte[1]);
  private final UUID second = Succession.after(first);

  @Test
  void aHistoryReplacesAllItsPredecessors() {
    UUID third = Succession.after(second);
    assertThat(Succession.replaces(second, first)).isTrue();
    assertThat(Succession.replaces(third, first)).isTrue();
    assertThat(Succession.replaces(second, third)).isFalse();
  }

  @Test
  void itReplacesNeitherItselfNorASiblingNorAnotherStore() {
    UUID sibling = Succession.after(first);
    assertThat(sibling).isNotEqualTo(second);
    assertThat(Succession.replaces(second, second)).isFalse();
    assertThat(Succession.replaces(second, sibling)).isFalse();
    assertThat(Succession.replaces(second, UUID.nameUUIDFromBytes(new byte[2]))).isFalse();
  }
}
