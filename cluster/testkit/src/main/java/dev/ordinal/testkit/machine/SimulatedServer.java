package dev.ordinal.testkit.machine;

import dev.ordinal.agent.life.ServerAnswer;
import dev.ordinal.agent.life.ServerAnswer.Plain;
import dev.ordinal.agent.life.ServerQuestion;
import dev.ordinal.agent.runtime.ServerProbe;
import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.function.Consumer;

/** The HTTP server on all ports of one run of a container. */
public final class SimulatedServer implements ServerProbe {
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final Host host;
  private State state = State.SERVES;
  private Duration delay = Duration.ZERO;

  /** What becomes of a request. */
  public enum State {
    SERVES,
    FAILS_REQUESTS,
    HANGS,
    HAS_ENDED
  }

  SimulatedServer(Host host) {
    this.host = host;
  }

  public void enter(State next) {
    state = next;
  }

  /** Sets how long each answer takes. */
  public void delay(Duration time) {
    delay = time;
  }

  @Override
  public void ask(ServerQuestion question, Consumer<ServerAnswer> answers)
      throws InterruptedException {
    answers.accept(state == State.HAS_ENDED ? Plain.REFUSED : Plain.ACCEPTED);
    if (state == State.HAS_ENDED
        || state == State.HANGS
        || question.kind() == ServerQuestion.Kind.CONNECT) {
      return;
    }
    if (delay.isPositive()) {
      host.sleep(delay);
    }
    answers.accept(
        question.kind() == ServerQuestion.Kind.GET
            ? new ServerAnswer.Status(state == State.SERVES ? OK : UNAVAILABLE)
            : Plain.CLOSED);
  }
}
