package dev.ordinal.console.past;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrderId;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyLifetimesTest {
  private static final KeyRange ALL = KeyRange.prefix("k");
  private static final Key OLDER = Key.of("k1");
  private static final Key NEWER = Key.of("k2");

  @Test
  void deletedKeysAreDroppedWithTheirLastMoment() {
    KeyLifetimes lifetimes = new KeyLifetimes();
    lifetimes.reset(Stream.of(NEWER));
    lifetimes.append(9L, List.of(new Change(NEWER, null, OrderId.of(1))));
    lifetimes.prepend(5L, List.of(new Change(OLDER, null, OrderId.of(1))));

    lifetimes.dropBefore(4);
    assertThat(lifetimes.first(ALL, 4)).contains(OLDER);
    lifetimes.dropBefore(5);
    assertThat(lifetimes.first(ALL, 4)).contains(NEWER);
    lifetimes.dropBefore(9);
    assertThat(lifetimes.first(ALL, 4)).isEmpty();
  }
}
