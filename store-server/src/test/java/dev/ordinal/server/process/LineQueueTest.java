package dev.ordinal.server.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LineQueueTest {
  private static final int LINES = 100_000;

  @Test
  void aFullPipeBlocksNobodyAndTheOutputSaysWhatIsMissing() throws IOException {
    Pipe pipe = Pipe.open();
    try (Pipe.SinkChannel sink = pipe.sink();
        BufferedReader reader = new BufferedReader(Channels.newReader(pipe.source(), UTF_8))) {
      LineQueue queue =
          LineQueue.start(new PrintStream(Channels.newOutputStream(sink), false, UTF_8), 10_000);
      PrintStream log = new PrintStream(queue, true, UTF_8);
      log.write(("x".repeat(1 << 20) + "\n").getBytes(UTF_8));
      for (int line = 0; line < LINES; line++) {
        log.println("line " + line);
      }
      queue.drain(Duration.ofMillis(1));

      assertThat(queue.droppedLines()).isEqualTo(LINES);
      assertThat(reader.readLine()).hasSize(1 << 20);
      assertThat(reader.readLine()).startsWith("ordinal: 100000 lines of this log were dropped");
      log.println("again");
      assertThat(reader.readLine()).isEqualTo("again");
    }
  }
}
