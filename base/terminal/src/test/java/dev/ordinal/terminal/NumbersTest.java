package dev.ordinal.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.PropertiesDefaultProvider;

class NumbersTest {
  private final StringWriter said = new StringWriter();
  private final CommandLine line =
      CommandLines.of(new Program(), Failures.NONE_EXPECTED).setErr(new PrintWriter(said));

  @Command(name = "program")
  static final class Program implements Runnable {
    /** Its initial value is out of range, and stands for "not given". */
    @Within(min = 1)
    @Option(names = "--least")
    int least;

    @Within(min = Long.MIN_VALUE)
    @Option(names = "--any")
    int any;

    @Within(min = 0, max = 9)
    @Option(names = "--list", split = ",")
    List<Integer> list = List.of();

    @Within(min = 1)
    @Option(names = "--map")
    Map<String, Long> map = Map.of();

    @Within.Decimal(min = 0.1, max = 1_000)
    @Option(names = "--hours")
    double hours;

    @Option(names = {"--url", "--endpoint-url"})
    URI url = URI.create("http://127.0.0.1");

    @Override
    public void run() {}

    @Command(name = "inner")
    int inner(@Within(min = 1, max = 7) @Parameters(paramLabel = "NODE") long node) {
      return node == 7 ? 0 : 1;
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--least=1 inner 7",
        "--any=-2147483648",
        "--list=0,9 --map=a=1",
        "--hours=0.1",
        "--hours=1e3",
        "--url=http://127.0.0.1:65535",
        "--url=http://cluster_manager:7500"
      })
  void theBoundsThemselvesAreAllowed(String words) {
    assertThat(line.execute(words.split(" ", -1))).as("%s", said).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--least=0 inner 7 | --least must be at least 1, was 0",
        "--least=2147483648 | --least must be 1 to 2147483647, was 2147483648",
        "--any=-2147483649 | --any must be -2147483648 to 2147483647, was -2147483649",
        "inner 8 | NODE must be 1 to 7, was 8",
        "inner -1 | NODE must be 1 to 7, was -1",
        "inner 99999999999999999999 | NODE must be 1 to 7, was 99999999999999999999",
        "--list=1,10 | --list must be 0 to 9, was 10",
        "--map=a=1 --map=b=0 | --map must be at least 1, was 0",
        "--hours=0.09 | --hours must be 0.1 to 1000, was 0.09",
        "--hours=NaN | must be a number such as 2 or 0.5",
        "--hours=2d | must be a number such as 2 or 0.5",
        "--hours=1e999 | has too many digits",
        "--url=http://127.0.0.1:65536 | must be 1 to 65535, was 65536",
        "--url=http://127.0.0.1:-1 | must be 1 to 65535, was -1",
      })
  void aNumberOutOfRangeIsAUsageError(String words, String error) {
    assertThat(line.execute(words.split(" ", -1))).isEqualTo(2);
    assertThat(said.toString()).contains(error);
  }

  @ParameterizedTest
  @CsvSource({
    "--url, 127.0.0.1:7500",
    "--url, localhost:7500",
    "--url, manager",
    "--endpoint-url, ftp://manager"
  })
  void aUrlWithoutItsSchemeIsRefusedUnderTheNameThatWasTyped(String option, String value) {
    assertThat(line.execute(option, value)).isEqualTo(2);
    assertThat(said.toString())
        .contains("option '" + option + "'", "'" + value + "' is no URL such as http://HOST:PORT");
  }

  @Test
  void aNumberFromAConfigurationFileIsCheckedToo() {
    Properties file = new Properties();
    file.setProperty("least", "0");
    line.setDefaultValueProvider(new PropertiesDefaultProvider(file));

    assertThat(line.execute()).isEqualTo(2);
    assertThat(said.toString()).contains("--least must be at least 1, was 0");
    assertThat(line.execute("--least=1")).isZero();
  }
}
