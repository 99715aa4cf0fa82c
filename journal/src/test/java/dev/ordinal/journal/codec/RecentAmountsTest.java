package dev.ordinal.journal.codec;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.journal.pool.Amounts;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentAmountsTest {
  /** There are more texts than places, and each comes in several spellings. */
  @Test
  void whatWasParsedBeforeChangesNoResult() {
    for (int round = 0; round < 2; round++) {
      for (int cpu = 1; cpu <= 3_000; cpu++) {
        for (String form : List.of("cpu=%d disk=0 gpu=1", "gpu=1 cpu=%d", "cpu=%d gpu=1")) {
          String text = form.formatted(cpu);
          byte[] bytes = ("<" + text + ">").getBytes(US_ASCII);
          Amounts parsed = RecentAmounts.parse(bytes, 1, bytes.length - 1);

          assertThat(parsed).isEqualTo(Amounts.of(text));
          assertThat(parsed.writtenTerms()).isEqualTo(Amounts.of(text).writtenTerms());
        }
      }
    }
  }
}
