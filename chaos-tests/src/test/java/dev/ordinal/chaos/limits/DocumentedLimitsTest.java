package dev.ordinal.chaos.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The reference lists the limits that {@link LimitsIT} tries. */
class DocumentedLimitsTest {
  private static final Path DOCUMENT = Path.of("..", "docs", "reference", "limits.md");
  private static final Pattern ROW =
      Pattern.compile("^\\| `([a-z ]+)` \\| ([0-9,]+)(| KiB| MiB)<", Pattern.MULTILINE);

  @Test
  void theDocumentListsEveryLimitOfARequestAndNoOther() throws IOException {
    Map<String, Integer> documented = new TreeMap<>();
    Matcher row = ROW.matcher(Files.readString(DOCUMENT));
    while (row.find()) {
      int unit =
          switch (row.group(3)) {
            case " KiB" -> 1 << 10;
            case " MiB" -> 1 << 20;
            default -> 1;
          };
      documented.put(row.group(1), unit * Integer.parseInt(row.group(2).replace(",", "")));
    }
    Map<String, Integer> tried = new TreeMap<>();
    Limit.all().forEach(limit -> tried.put(limit.what(), limit.allowed()));
    assertThat(documented).isEqualTo(tried);
  }
}
