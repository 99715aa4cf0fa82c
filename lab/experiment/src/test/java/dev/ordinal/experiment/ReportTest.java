package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {
  @TempDir private Path folder;

  @Test
  void aReportIsOnePageThatNeedsNoNetworkAndATableForEachChapter() throws IOException {
    ReportTable table = new ReportTable();
    table.row().cell("who", "a").cell("share", 0.25);
    table.row().cell("who", "b").cell("share", Double.POSITIVE_INFINITY);
    Plot.Line line = new Plot.Line("</script>", List.of(0.25, Double.NaN), false);
    Plot plot = new Plot("shares", "schedulers", List.of(1.0, 2.0), List.of(line));
    Chapter chapter = new Chapter("shares", "Who has what", "", List.of(), List.of(plot), table);
    Path page = new Report("./ordinal experiment", List.of(chapter)).write(folder);
    assertThat(folder.resolve("shares.csv")).hasContent("who,share\na,0.2500\nb,\n");
    assertThat(Files.readString(page))
        .contains("Who has what", "[0.25,\"NaN\"]", "\\u003c/script>", "uPlot")
        .doesNotContain("src=", "@import", "<link");
  }
}
