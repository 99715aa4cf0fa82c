package dev.ordinal.ecscli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ParseResult;

class ServiceVerbTest {
  @ParameterizedTest
  @CsvSource({
    "up, PT5M",
    "up --timeout 2, PT2M",
    "--timeout 90s up, PT90S",
    "up --timeout 0, PT0S"
  })
  void theTimeoutMayStandBeforeOrAfterTheVerb(String words, Duration expected) {
    ParseResult service =
        EcsCliMain.commandLine(Path.of("unused"), List::of)
            .parseArgs(("compose service " + words).split(" ", -1))
            .subcommand()
            .subcommand();

    assertThat(service.commandSpec().findOption("--timeout").<Duration>getValue())
        .isEqualTo(expected);
  }
}
