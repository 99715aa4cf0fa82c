package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchMainTest {
  @ParameterizedTest
  @CsvSource({
    "--count=10001, '--count must be 1 to 10000, was 10001; see ''ordinal batch submit --help'''",
    "--share=a/b, 'a name has 1 to 100 letters, digits, hyphens and underscores, not ''a/b'''",
  })
  void whatIsWrongWithAJobIsToldInOneLineWithoutAStore(String option, String told) {
    StringWriter errors = new StringWriter();
    int code =
        BatchMain.commandLine()
            .setErr(new PrintWriter(errors))
            .execute("submit", "grading", "grade", option);
    assertThat(code).isEqualTo(2);
    assertThat(errors.toString().strip()).isEqualTo("ordinal batch submit: " + told);
  }
}
