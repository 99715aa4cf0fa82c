package dev.ordinal.manager.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Value;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ParsedValuesTest {
  @Test
  void aRemovalFreesItsValueAndHidesNoOther() {
    Value value = Value.of("row");
    for (int removed = 0; removed <= 4; removed++) {
      ParsedValues<Integer> cache = new ParsedValues<>(4);
      IntStream.range(0, 4).forEach(hash -> cache.put(hash, value, hash));
      cache.remove(removed);
      for (int hash = 0; hash < 4; hash++) {
        assertThat(cache.find(hash, value))
            .isEqualTo(hash == removed ? null : Integer.valueOf(hash));
      }
    }
  }
}
