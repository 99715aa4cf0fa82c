package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.json;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class DockerOutputTest {
  private static final String TIME = "2026-03-01T10:00:00.000000007Z ";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          json-file | {}                                          | local     | 20m
          journald  | {}                                          | ""        | ""
          journald  | {'Type': 'awslogs', 'Config': {'a': 'b'}}   | local     | 20m
          json-file | {'Type': 'awsfirelens'}                     | local     | 20m
          json-file | {'Type': 'json-file'}                       | json-file | 20m
          json-file | {'Type': 'json-file', 'Config': {'max-size': '1g'}} | json-file | 1g
          json-file | {'Type': 'gelf'}                            | gelf      | ""
          """)
  void dockersOwnLogIsBounded(String byDefault, String asked, String driver, String size) {
    JsonNode engine =
        json("{'LoggingDriver': '%s', 'Plugins': {'Log': ['local']}}".formatted(byDefault));
    JsonNode log =
        DockerLogLimits.apply(json("{'HostConfig': {'LogConfig': %s}}".formatted(asked)), engine)
            .at("/HostConfig/LogConfig");
    assertThat(log.path("Type").asString("")).isEqualTo(driver);
    assertThat(log.at("/Config/max-size").asString("")).isEqualTo(size);
    assertThat(log.path("Config").has("a")).isFalse();
  }

  private static String frame(int stream, String line) {
    int length = TIME.length() + line.length();
    return new String(
            ByteBuffer.allocate(8).putInt(stream << 24).putInt(length).array(), ISO_8859_1)
        + TIME
        + line;
  }

  private static List<String> parse(String answer, boolean hasTerminal) throws IOException {
    DockerLogStream stream =
        new DockerLogStream(
            new ByteArrayInputStream(answer.getBytes(ISO_8859_1)), hasTerminal, () -> {});
    List<String> lines = new ArrayList<>();
    for (var line = stream.next(); line.isPresent(); line = stream.next()) {
      assertThat(line.get().time()).isEqualTo(Instant.parse(TIME.strip()));
      lines.add(line.get().source() + " " + new String(line.get().bytes(), ISO_8859_1));
    }
    return lines;
  }

  @Test
  void framesKeepTheirStreamsAndBytes() throws IOException {
    String wide = "x".repeat(100_000);
    assertThat(parse(frame(1, "a\377\n") + frame(2, wide) + frame(1, "end"), false))
        .containsExactly("STDOUT a\377\n", "STDERR " + wide, "STDOUT end");
    assertThatThrownBy(() -> parse(frame(1, "cut\n").substring(0, 20), false))
        .isInstanceOf(EOFException.class);
  }

  @Test
  void theLinesOfATerminalHaveNoFrames() throws IOException {
    String piece = "x".repeat(16 << 10);
    assertThat(parse(TIME + "a\r\n" + TIME + piece + TIME + "end", true))
        .containsExactly("STDOUT a\r\n", "STDOUT " + piece, "STDOUT end");
  }

  @ParameterizedTest
  @CsvSource({
    "2026-03-01T12:00:00.000000007+02:00, 2026-03-01T10:00:00.000000007Z",
    "2026-03-01T05:00:00.1234-05:00, 2026-03-01T10:00:00.1234Z",
    "2026-03-01T10:00:00Z, 2026-03-01T10:00:00Z"
  })
  void theTimesOfPodmanAreRead(String written, Instant time) throws IOException {
    String line = written + " a\n";
    for (String header : List.of("", "\1\0\0\0\0\0\0" + (char) line.length())) {
      DockerLogStream.Line read =
          new DockerLogStream(
                  new ByteArrayInputStream((header + line).repeat(2).getBytes(ISO_8859_1)),
                  header.isEmpty(),
                  () -> {})
              .next()
              .orElseThrow();
      assertThat(read.time()).isEqualTo(time);
      assertThat(read.bytes()).asString(ISO_8859_1).isEqualTo("a\n");
    }
  }

  @Test
  void aJumpInTimeIsAGapOnlyWithinALongBacklog() {
    Instant start = Instant.parse(TIME.strip());
    Instant late = start.plusSeconds(60);
    DockerOutput.Backlog backlog = new DockerOutput.Backlog();
    assertThat(backlog.hasGapBefore(start, 10, late)).isFalse();
    assertThat(backlog.hasGapBefore(start.plusSeconds(1), 5 << 20, late)).isFalse();
    assertThat(backlog.hasGapBefore(start.plusSeconds(2), 5 << 20, late)).isTrue();
    assertThat(backlog.hasGapBefore(start.plusSeconds(3), 5 << 20, late)).isFalse();
    assertThat(backlog.hasGapBefore(late.plusSeconds(1), 10, late.plusSeconds(1))).isFalse();
  }
}
