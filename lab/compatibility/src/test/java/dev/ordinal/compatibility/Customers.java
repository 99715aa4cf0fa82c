package dev.ordinal.compatibility;

import static dev.ordinal.compatibility.MachinesIT.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.compatibility.Lan.Computer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Keeps asking one shop, and checks its answers. */
final class Customers {
  private static final String FAILED = "failed";

  private final Computer client;
  private final Path answers;
  private final Pattern expected;
  private int checked;
  private long visits;

  /**
   * Prepares the requests of {@code client}.
   *
   * @param folder for its files, which no other customers use
   * @param release matches the versions of this shop
   * @param visit matches the counts of its database
   */
  Customers(Computer client, Path folder, String release, String visit) throws IOException {
    this.client = client;
    this.answers = Files.createFile(folder.resolve("answers"));
    this.expected = Pattern.compile("web %1$s, api %1$s, visit (%2$s)".formatted(release, visit));
  }

  /** Lets the client ask these addresses in turn, once they answer. */
  void askAt(List<String> fronts) throws Exception {
    for (String front : fronts) {
      eventually(() -> client.run("curl -fsS -m 20 " + front));
    }
    client.run(
        """
        cd '%3$s'; echo %2$s >fronts.new; mv fronts.new fronts
        mkdir asking 2>/dev/null || exit 0
        for i in $(seq 20000); do
          sleep 0.2
          for at in $(cat fronts); do
            curl -fs -m 120 $at | grep . || echo "%1$s at $at, $(date +%%T)"
          done
        done >>answers 2>/dev/null &
        """
            .formatted(FAILED, String.join(" ", fronts), answers.getParent()));
  }

  /** Waits for twenty more answers, and checks that no request has failed since the last check. */
  void assertNoneFailed(String event) throws IOException {
    assertThat(recover(event)).as("failures during " + event).isEmpty();
  }

  /**
   * Waits for twenty more answers in a row, and returns the failures since the last check. Each
   * answer must have passed all three services, and no visit may be forgotten.
   */
  List<String> recover(String event) throws IOException {
    int wanted = Files.readAllLines(answers).size() + 20;
    List<String> all =
        Awaitility.await(event)
            .atMost(Duration.ofMinutes(6))
            .pollInterval(Duration.ofSeconds(1))
            .until(
                () -> Files.readAllLines(answers),
                lines ->
                    lines.size() >= wanted
                        && lines.reversed().stream()
                            .limit(20)
                            .noneMatch(line -> line.startsWith(FAILED)));
    List<String> failures = new ArrayList<>();
    for (String line : all.subList(checked, all.size())) {
      Matcher answer = expected.matcher(line);
      if (answer.matches()) {
        assertThat(Long.parseLong(answer.group(1))).isGreaterThan(visits);
        visits = Long.parseLong(answer.group(1));
      } else {
        assertThat(line).as("the answer of a wrong service").startsWith(FAILED);
        failures.add(line);
      }
    }
    System.out.printf(
        "RESULT %s: %d of %d requests failed%n", event, failures.size(), all.size() - checked);
    checked = all.size();
    return failures;
  }
}
