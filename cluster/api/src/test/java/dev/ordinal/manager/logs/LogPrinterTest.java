package dev.ordinal.manager.logs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.ordinal.terminal.StandardOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LogPrinterTest {
  private static final String TASK = "0123abcd-0000-4000-8000-000000000000";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();

  private void print(boolean withPrefix) throws IOException {
    LogPrinter printer = new LogPrinter(out, err, withPrefix, withPrefix);
    printer.print(entry("web", LogSource.STDOUT, "\033[31m\377"));
    printer.print(entry("web", LogSource.STDERR, "oops\n"));
    printer.print(entry("web", LogSource.STDOUT, "half"));
    printer.print(entry("db", LogSource.STDOUT, "up\r\n"));
    printer.print(entry("db", LogSource.NOTICE, "away \033[2J\n"));
    printer.flush();
  }

  private static LogEntry entry(String container, LogSource source, String text) {
    return new LogEntry(TASK, container, source, Instant.EPOCH, 1, text.getBytes(ISO_8859_1));
  }

  @Test
  void withoutAPrefixNothingIsAddedToStandardOutput() throws IOException {
    print(false);
    assertThat(out.toString(ISO_8859_1)).isEqualTo("\033[31m\377halfup\r\n");
    assertThat(err.toString(ISO_8859_1)).isEqualTo("oops\nordinal: away \\x1b[2J\n");
  }

  @Test
  void aPrefixBeginsEachLineButNoLaterPieceOfOne() throws IOException {
    print(true);
    assertThat(out.toString(ISO_8859_1))
        .isEqualTo(
            """
            1970-01-01T00:00:00.000Z 0123abcd/web | \033[31m\377half
            1970-01-01T00:00:00.000Z 0123abcd/db | up\r
            """);
    assertThat(err.toString(ISO_8859_1)).endsWith("ordinal: 0123abcd/db: away \\x1b[2J\n");
  }

  @Test
  void aReaderThatHasEndedIsRecognisedInTheLanguageOfTheSystem() throws Exception {
    Process reader = new ProcessBuilder("head", "-c", "1").start();
    OutputStream pipe = reader.getOutputStream();
    IOException broken = catchIOException(() -> pipe.write(new byte[4 << 20]));
    assertThat(StandardOutput.isBrokenPipe(broken)).isTrue();
    assertThat(StandardOutput.isBrokenPipe(new IOException("No space left on device"))).isFalse();
  }

  @Test
  void jsonPutsBothStreamsOnStandardOutputAndEscapesTheirText() throws IOException {
    LogPrinter printer = new LogPrinter(out, err, false, false);
    printer.useJson();
    printer.print(entry("web", LogSource.STDERR, "\033[2J\302\233"));
    printer.print(entry("db", LogSource.NOTICE, "away\n"));
    printer.flush();

    assertThat(out.toString(ISO_8859_1))
        .hasLineCount(1)
        .contains("\"source\":\"STDERR\",\"text\":\"\\u001B[2J\\u009B\",\"partial\":true");
    assertThat(err.toString(ISO_8859_1)).isEqualTo("ordinal: away\n");
  }
}
