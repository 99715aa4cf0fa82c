package dev.ordinal.ci.queue;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.ci.project.Tags;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SlotsTest {
  @ParameterizedTest
  @CsvSource({
    "4, a b c d e, a b c d",
    "2, a b c, a b",
    "4, heavy heavy a b c, heavy a b",
    "4, alone a, alone",
    "4, a alone b, a b",
    "1, alone, alone"
  })
  void jobsStartWhileTheyFit(int maxJobs, String offered, String started) {
    Slots slots = new Slots(maxJobs);

    assertThat(
            Stream.of(offered.split(" "))
                .filter(tag -> slots.tryTake(new Job.Script(tag, "true", new Tags(Set.of(tag)))))
                .collect(joining(" ")))
        .isEqualTo(started);
  }
}
