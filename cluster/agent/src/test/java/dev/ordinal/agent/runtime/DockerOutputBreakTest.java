package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.container;
import static dev.ordinal.agent.testing.SamplePayloads.json;
import static dev.ordinal.agent.testing.SamplePayloads.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The copy of Docker's log, against an engine whose answers fail. */
@Timeout(60)
class DockerOutputBreakTest {
  private static final String REFUSAL = "{\"message\": \"busy\"}";
  private static final String BREAK = "\1";
  private static final String ONE = line(1, "one\n");
  private static final String TWO = line(2, "two\n");

  @TempDir private Path folder;

  private static String line(int second, String text) {
    String line = "2026-03-01T10:00:0%d.000000000Z %s".formatted(second, text);
    return "\1\0\0\0\0\0\0" + (char) line.length() + line;
  }

  /** The container runs until only the last answer is left, which is then repeated. */
  private String copy(String... answers) throws Exception {
    Queue<String> left = new ConcurrentLinkedQueue<>(List.of(answers));
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/v1.41/containers/id/json",
        call -> answer(call, "{\"State\": {\"Running\": %b}}".formatted(left.size() > 1)));
    server.createContext(
        "/v1.41/containers/id/logs",
        call -> answer(call, left.size() > 1 ? left.remove() : left.element()));
    server.createContext("/version", call -> answer(call, "{\"ApiVersion\": \"1.41\"}"));
    server.start();
    DefaultDockerClientConfig config =
        new DefaultDockerClientConfig.Builder()
            .withDockerHost("tcp://127.0.0.1:" + server.getAddress().getPort())
            .build();
    try (Engine engine = new Engine(config);
        OutputStore store = OutputStore.in(folder)) {
      PayloadMessage.OfTask task = task("task", "{}", container("{}"));
      new DockerOutput(engine, json("{'Id': 'id', 'Created': '2026-03-01T10:00:00Z'}"))
          .start(store, ContainerSettings.of(task).getFirst())
          .join();
      return Files.readString(store.latest("task", "main"));
    } finally {
      server.stop(0);
    }
  }

  private static void answer(HttpExchange call, String body) throws IOException {
    try (call) {
      call.sendResponseHeaders(body.equals(REFUSAL) ? 500 : 200, 0);
      call.getResponseBody().write(body.getBytes(StandardCharsets.ISO_8859_1));
    }
  }

  @Test
  void aPassingRefusalLosesNothing() throws Exception {
    assertThat(copy(ONE, REFUSAL, ONE + TWO)).isEqualTo("one\ntwo\n");
  }

  @Test
  void aBreakBetweenThePiecesOfALineLosesAndRepeatsNone() throws Exception {
    String pieces = line(1, "a") + line(1, "b");
    assertThat(copy(pieces + BREAK, pieces + line(1, "c\n") + TWO)).isEqualTo("abc\ntwo\n");
  }

  @Test
  void aLogThatAlwaysBreaksAtOnePlaceGetsOneNotice() throws Exception {
    assertThat(copy(ONE + BREAK))
        .isEqualTo(
            "one\nDocker's log cannot be read beyond this point:"
                + " Docker's log ends within a line\n");
  }

  @Test
  void aNoticeHidesNoLineThatIsReadLater() throws Exception {
    assertThat(copy(REFUSAL, REFUSAL, REFUSAL, ONE + TWO))
        .isEqualTo("Docker's log cannot be read beyond this point: busy\none\ntwo\n");
  }
}
