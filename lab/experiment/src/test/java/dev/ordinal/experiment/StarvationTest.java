package dev.ordinal.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.experiment.cell.ClassFigures;
import dev.ordinal.experiment.cell.Effort;
import dev.ordinal.experiment.cell.Seconds;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StarvationTest {
  private static final Seconds NONE = new Seconds(0, 0, 0);

  @Test
  void attemptsAreCountedByTheSizeOfAJobAlsoOfOneThatIsNeverPlaced() {
    ClassFigures figures =
        new ClassFigures(
            "job",
            1,
            0.1,
            0.5,
            0.5,
            NONE,
            NONE,
            0,
            List.of(2, 4, 4, 50),
            List.of(new Effort(2, 1), new Effort(4, 6)));
    ConflictPoint point = new ConflictPoint("random", ConflictPoint.Way.ALL.getFirst(), 16);
    List<List<String>> rows =
        new Starvation(Extent.QUICK, Map.of(point, List.of(figures))).chapter().table().rows();
    assertThat(rows.getFirst()).endsWith("1", "4", "3", "2", "3.5000", "6.0000", "6.0000");
    assertThat(rows.getLast()).endsWith("20", "100", "1", "0", "", "", "");
  }
}
