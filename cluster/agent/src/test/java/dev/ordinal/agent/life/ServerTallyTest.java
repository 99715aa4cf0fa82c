package dev.ordinal.agent.life;

import static dev.ordinal.agent.life.ServerAnswer.Plain.ACCEPTED;
import static dev.ordinal.agent.life.ServerAnswer.Plain.CLOSED;
import static dev.ordinal.agent.life.ServerAnswer.Plain.FOREIGN;
import static dev.ordinal.agent.life.ServerAnswer.Plain.NOT_ASKED;
import static dev.ordinal.agent.life.ServerAnswer.Plain.REFUSED;
import static dev.ordinal.manager.model.HealthStatus.HEALTHY;
import static dev.ordinal.manager.model.HealthStatus.UNHEALTHY;
import static dev.ordinal.manager.model.HealthStatus.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.agent.life.ServerAnswer.Status;
import dev.ordinal.agent.life.ServerQuestion.Kind;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ServerCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ServerTallyTest {
  private static final long LATER_MILLIS = 100_000;

  /** What a server does when the agent hangs up, and when it sends a request. */
  record Server(ServerAnswer toHangUp, ServerAnswer toGet) {}

  private static final Server HUNG = new Server(ACCEPTED, ACCEPTED);

  private final List<Kind> asked = new ArrayList<>();

  private static ServerTally tally(String check) {
    return new ServerTally(ServerCheck.parse(check));
  }

  private HealthStatus after(int checks, ServerTally tally, Server server) {
    for (int i = 0; i < checks; i++) {
      asked.add(tally.question().kind());
      tally.count(asked.getLast() == Kind.GET ? server.toGet() : server.toHangUp(), LATER_MILLIS);
    }
    return tally.verdict().health();
  }

  @ParameterizedTest
  @CsvSource({
    "auto://:80, 200, HEALTHY",
    "auto://:80, 404, HEALTHY",
    "auto://:80, 501, HEALTHY",
    "auto://:80, 503, HEALTHY",
    "http://:80/up, 302, HEALTHY",
    "http://:80/up, 404, UNHEALTHY",
    "'http://:80/up status=200,401-403', 402, HEALTHY",
    "'http://:80/up status=200,401-403', 204, UNHEALTHY"
  })
  void theStatusDecides(String check, int status, HealthStatus health) {
    assertThat(after(4, tally(check), new Server(CLOSED, new Status(status)))).isEqualTo(health);
  }

  static Stream<Server> reacting() {
    return Stream.of(
        new Server(CLOSED, new Status(200)),
        new Server(new Status(400), new Status(200)),
        new Server(CLOSED, new Status(503)),
        new Server(CLOSED, CLOSED),
        new Server(CLOSED, FOREIGN),
        new Server(CLOSED, ACCEPTED),
        new Server(FOREIGN, FOREIGN));
  }

  @ParameterizedTest
  @MethodSource("reacting")
  void aServerOfAnyProtocolPassesUntilItHangsAlsoForTheNextAgent(Server server) {
    ServerTally tally = tally("auto://:80 retries=1");
    for (int i = 0; i < 10; i++) {
      assertThat(after(1, tally, server)).isNotEqualTo(UNHEALTHY);
    }
    ServerTally next = tally("auto://:80 retries=1");
    next.resume(tally.verdict().health(), tally.verdict().note());

    assertThat(next.verdict()).isEqualTo(tally.verdict());
    assertThat(next.question()).isEqualTo(tally.question());
    assertThat(after(1, tally, HUNG)).isEqualTo(UNHEALTHY);
    assertThat(after(1, next, HUNG)).isEqualTo(UNHEALTHY);
    assertThat(after(1, next, server)).isEqualTo(HEALTHY);
  }

  @Test
  void aServerErrorCountsOnceTheServerHasDoneBetter() {
    ServerTally tally = tally("auto://:80");
    Server failing = new Server(CLOSED, new Status(503));
    assertThat(after(10, tally, failing)).isEqualTo(HEALTHY);
    assertThat(after(1, tally, new Server(CLOSED, new Status(200)))).isEqualTo(HEALTHY);
    assertThat(after(3, tally, failing)).isEqualTo(UNHEALTHY);
  }

  @Test
  void aServerOfAnotherProtocolGetsOneRequest() {
    assertThat(after(10, tally("auto://:80"), new Server(CLOSED, FOREIGN))).isEqualTo(HEALTHY);
    assertThat(asked).containsOnlyOnce(Kind.GET);
  }

  @Test
  void aServerThatNeverReactsOnlyHasToListen() {
    ServerTally tally = tally("auto://:80");
    assertThat(after(10, tally, HUNG)).isEqualTo(HEALTHY);
    ServerTally next = tally("auto://:80");
    next.resume(HEALTHY, tally.verdict().note());

    assertThat(after(10, next, HUNG)).isEqualTo(HEALTHY);
    assertThat(asked).containsOnly(Kind.HANG_UP);
    assertThat(after(3, next, new Server(REFUSED, REFUSED))).isEqualTo(UNHEALTHY);
  }

  @Test
  void theAgentsOwnFailureSaysNothing() {
    ServerTally tally = tally("tcp://:80 retries=1");
    assertThat(after(1, tally, HUNG)).isEqualTo(HEALTHY);
    assertThat(after(5, tally, new Server(NOT_ASKED, NOT_ASKED))).isEqualTo(HEALTHY);
  }

  @Test
  void aStartingServerIsAskedOftenAndForgiven() {
    ServerTally tally = tally("http://:80 retries=1");
    tally.count(REFUSED, 1_000);
    assertThat(tally.verdict()).isEqualTo(new ServerVerdict(80, UNKNOWN, null));
    assertThat(tally.pauseMillis(1_000)).isLessThan(1_000);
    tally.count(REFUSED, 59_000);
    assertThat(tally.verdict())
        .isEqualTo(new ServerVerdict(80, UNKNOWN, "http://:80/ refuses connections"));
    tally.count(REFUSED, 60_000);
    assertThat(tally.verdict().health()).isEqualTo(UNHEALTHY);
    assertThat(tally.pauseMillis(60_000)).isEqualTo(10_000);
  }
}
