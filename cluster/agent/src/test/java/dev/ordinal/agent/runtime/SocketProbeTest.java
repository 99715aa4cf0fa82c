package dev.ordinal.agent.runtime;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.life.ServerAnswer;
import dev.ordinal.agent.life.ServerAnswer.Plain;
import dev.ordinal.agent.life.ServerAnswer.Status;
import dev.ordinal.agent.life.ServerQuestion;
import dev.ordinal.agent.life.ServerQuestion.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SocketProbeTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @AutoClose private final ServerSocket server = new ServerSocket(0, 5, LOOPBACK);
  private final BlockingQueue<ServerAnswer> answers = new LinkedBlockingQueue<>();

  SocketProbeTest() throws IOException {}

  private Thread ask(Kind kind) {
    ServerQuestion question = new ServerQuestion(kind, server.getLocalPort(), "/up?deep=1");
    return Thread.startVirtualThread(() -> {
      try {
        SocketProbe.at(LOOPBACK).ask(question, answers::add);
      } catch (InterruptedException over) {
        Thread.currentThread().interrupt();
      }
    });
  }

  static Stream<Arguments> replies() {
    return Stream.of(
        Arguments.of("HTTP/1.0 503 Busy\r\n\r\n", new Status(503)),
        Arguments.of("HTTP/1.1 103\r\nLink: </a>\r\n\r\nHTTP/1.1 204\r\n\r\n", new Status(204)),
        Arguments.of("-ERR\r\n", Plain.FOREIGN),
        Arguments.of("HTTP/1.1 OK!\r\n", Plain.FOREIGN));
  }

  @ParameterizedTest
  @MethodSource("replies")
  void anAnswerCountsWhileTheConnectionIsStillOpen(String reply, ServerAnswer expected)
      throws Exception {
    ask(Kind.GET);
    try (Socket client = server.accept()) {
      var lines = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
      assertThat(lines.lines().takeWhile(line -> !line.isEmpty()).toList())
          .startsWith("GET /up?deep=1 HTTP/1.1")
          .contains("Connection: close");
      client.getOutputStream().write(reply.getBytes(US_ASCII));

      assertThat(List.of(answers.take(), answers.take())).containsExactly(Plain.ACCEPTED, expected);
    }
  }

  @Test
  void hangingUpSendsNoData() throws Exception {
    Thread asking = ask(Kind.HANG_UP);
    try (Socket client = server.accept()) {
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
    asking.join();

    assertThat(answers).containsExactly(Plain.ACCEPTED, Plain.CLOSED);
  }

  @Test
  void anInterruptEndsTheWaitForAServerThatHangs() throws Exception {
    Thread asking = ask(Kind.GET);
    assertThat(answers.take()).isEqualTo(Plain.ACCEPTED);

    asking.interrupt();
    asking.join();

    assertThat(answers).noneMatch(Status.class::isInstance);
  }
}
