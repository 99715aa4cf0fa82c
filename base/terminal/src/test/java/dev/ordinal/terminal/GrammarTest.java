package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Option;

class GrammarTest {
  private final StringWriter err = new StringWriter();
  private final CommandLine line =
      CommandLines.of(new Sample(), Failures.NONE_EXPECTED).setErr(new PrintWriter(err));

  static final class Sample extends Verb {
    @Within(min = 0, max = 7_200)
    @Option(names = "--seconds", converter = Grammar.Seconds.class)
    int seconds;

    @Option(names = "--days", converter = Grammar.Days.class)
    int days;

    @Option(names = "--hours", converter = Grammar.Hours.class)
    double hours;

    @Within.Time(min = "1s", max = "7d")
    @Option(names = "--time", converter = Grammar.TimeOrNever.class)
    @Nullable Duration time;

    @Within(min = 0)
    @Option(names = "--mib", converter = Grammar.Mebibytes.class)
    int mebibytes;

    @Option(names = "--bytes", converter = Grammar.LongBytes.class)
    long bytes;

    @Option(names = "--cpu", converter = Grammar.Cpu.class)
    int cpu;

    @Option(names = "--flag")
    boolean flag;

    @Option(names = "--tty", negatable = true)
    @Nullable Boolean tty;

    @Override
    public Integer call() {
      return 0;
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--seconds, 5, 5",
    "--seconds, 1h30m, 5400",
    "--seconds, 1ms, 1",
    "--days, 2w, 14",
    "--hours, 0.5, 0.5",
    "--hours, 90m, 1.5",
    "--hours, 1d, 24.0",
    "--time, 5, PT5S",
    "--mib, 512, 512",
    "--mib, 512Mi, 512",
    "--mib, 1.5 GiB, 1536",
    "--mib, 08gb, 8192",
    "--mib, 0.1g, 102",
    "--mib, 0g, 0",
    "--mib, 2048k, 2",
    "--bytes, 1T, 1099511627776",
    "--bytes, 7B, 7",
    "--cpu, 256, 256",
    "--cpu, 0, 0",
    "--cpu, 2cores, 2048",
    "--cpu, 0.25 vCPU, 256",
    "--cpu, 2units, 2",
    "--flag, on, true",
    "--flag, OFF, false",
    "--flag, true, true",
    "--tty, on, true",
    "--tty, no, false"
  })
  void aValueIsReadInTheUnitOfItsOption(String option, String text, String expected) {
    assertThat(line.execute(option + "=" + text)).as("%s", err).isZero();

    assertThat(line.getCommandSpec().findOption(option).<Object>getValue()).hasToString(expected);
    assertThat(err).hasToString("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--seconds=3h | --seconds must be 0 to 7200, was 10800", "--seconds=4g | unknown unit 'g'",
            "--days=36h | must be whole days",
        "--time=2w | --time must be 1s to 7d, was 14d", "--mib=1k | too little",
            "--mib=9999t | --mib must be 0 to 2147483647",
        "--cpu=0.5 | 0.5cores", "--cpu=500m | 2cores", "--flag=maybe | on or off, not 'maybe'"
      })
  void aWrongValueIsAUsageError(String word, String reason) {
    assertThat(line.execute(word)).isEqualTo(2);
    assertThat(err.toString()).contains(reason).hasLineCount(1).doesNotContain("Exception");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1,5g", "-1g", "2 gigs", "25%", "99999999999999999999g"})
  void whatIsNoSizeIsRefusedWithExamples(String typed) {
    assertThatThrownBy(() -> new Grammar.Mebibytes().convert(typed))
        .hasMessageContainingAll("not '" + typed + "'", "512m");
  }

  @Test
  void neverIsOutsideNoRange() {
    assertThat(line.execute("--time=never")).isZero();
    assertThat(line.<Sample>getCommand().time).isEqualTo(Durations.NEVER);
  }

  @Test
  void aFewBareCpuUnitsKeepTheirMeaningWithAWarning() {
    String warning = "warning: --cpu 2 means 2/1024 of a core; write 2cores or 2units";

    assertThat(line.execute("--cpu", "2")).isZero();

    assertThat(line.<Sample>getCommand().cpu).isEqualTo(2);
    assertThat(err.toString().lines()).containsExactly(warning);
    assertThat(CommandLines.parse(new Sample(), List.of("--cpu=2"))).containsExactly(warning);
  }
}
