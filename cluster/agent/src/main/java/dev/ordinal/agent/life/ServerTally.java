package dev.ordinal.agent.life;

import dev.ordinal.agent.life.ServerAnswer.Plain;
import dev.ordinal.agent.life.ServerQuestion.Kind;
import dev.ordinal.manager.model.ContainerWarnings;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ServerCheck;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one {@link ServerCheck} asks next, and turns the answers into a verdict.
 *
 * <p>The protocol {@code auto} demands of a server only what it has once done. It begins by hanging
 * up. A server that reacts gets a request, and its answer decides whether it gets more.
 */
public final class ServerTally {
  /** A server that starts is asked at growing intervals, from this one on. */
  private static final long PAUSE_MILLIS_MIN = 200;

  private static final long PAUSE_DIVISOR = 8;

  /** Most servers listen by then. Their refusals until then are not worth a report. */
  private static final long QUIET_MILLIS = 10_000;

  /** The first requests of an HTTP server can be slow. */
  private static final int SILENCES_MAX = 3;

  private final ServerCheck check;
  private final HealthTally tally;
  private Stage stage;
  private int silences;
  private boolean asksAtOnce;
  private ServerVerdict verdict;

  /** What is known about the server. */
  private enum Stage {
    /** It only has to accept connections. */
    LISTENS,
    /** It has never reacted. */
    UNKNOWN,
    /** It has reacted, and may speak HTTP. */
    REACTS,
    TCP,
    /** It speaks HTTP, but has only had server errors, like a proxy that routes by host name. */
    ERRS,
    HTTP
  }

  public ServerTally(ServerCheck check) {
    this.check = check;
    this.tally =
        new HealthTally(
            check.interval().toMillis(), check.startPeriod().toMillis(), check.retries());
    this.stage =
        switch (check.protocol()) {
          case HTTP -> Stage.HTTP;
          case TCP -> Stage.LISTENS;
          case AUTO -> Stage.UNKNOWN;
        };
    this.verdict = new ServerVerdict(check.port(), HealthStatus.UNKNOWN, null);
  }

  /**
   * Continues from what an earlier agent has reported of the container. The notes tell which
   * protocol it had found, so a server that hangs meanwhile does not pass for a silent one.
   */
  public void resume(HealthStatus health, @Nullable String notes) {
    if (health == HealthStatus.UNKNOWN) {
      return;
    }
    if (stage == Stage.UNKNOWN && noteOn(Stage.UNKNOWN, notes).isEmpty()) {
      boolean errs =
          noteOn(Stage.ERRS, notes)
              .filter(note -> note.contains(ContainerWarnings.PASSES))
              .isPresent();
      stage = noteOn(Stage.TCP, notes).isPresent() ? Stage.TCP : errs ? Stage.ERRS : Stage.HTTP;
    }
    HealthStatus resumed = HealthStatus.UNKNOWN;
    for (int i = 0; i < check.retries(); i++) {
      resumed = tally.count(health == HealthStatus.HEALTHY, Long.MAX_VALUE);
    }
    verdict = new ServerVerdict(check.port(), resumed, noteOn(stage, notes).orElse(null));
  }

  private Optional<String> noteOn(Stage known, @Nullable String notes) {
    return Optional.ofNullable(notes).stream()
        .flatMap(all -> Stream.of(all.split(ContainerWarnings.BETWEEN_CHECKS, -1)))
        .filter(note -> note.startsWith(url(known) + " "))
        .findFirst();
  }

  public ServerQuestion question() {
    Kind kind =
        switch (stage) {
          case LISTENS -> Kind.CONNECT;
          case UNKNOWN, TCP -> Kind.HANG_UP;
          case REACTS, ERRS, HTTP -> Kind.GET;
        };
    return new ServerQuestion(kind, check.port(), check.path());
  }

  public ServerVerdict verdict() {
    return verdict;
  }

  /** The time from the begin of the last check to that of the next. */
  public long pauseMillis(long ranMillis) {
    long interval = check.interval().toMillis();
    if (asksAtOnce) {
      return 0;
    }
    return verdict.health() == HealthStatus.UNKNOWN && ranMillis < check.startPeriod().toMillis()
        ? Math.clamp(ranMillis / PAUSE_DIVISOR, PAUSE_MILLIS_MIN, interval)
        : interval;
  }

  /** Takes the answer to {@link #question}, asked {@code ranMillis} after the container's start. */
  public void count(ServerAnswer answer, long ranMillis) {
    asksAtOnce =
        stage == Stage.UNKNOWN && (answer == Plain.CLOSED || answer instanceof ServerAnswer.Status);
    if (asksAtOnce) {
      stage = Stage.REACTS;
      return;
    } else if (answer == Plain.NOT_ASKED) {
      return;
    }
    Stage next = stageAfter(answer);
    // A request that a server of another protocol leaves unanswered is not held against it.
    Optional<String> failure = failure(answer, next == Stage.HTTP ? next : stage);
    stage = next;
    HealthStatus health = tally.count(failure.isEmpty(), ranMillis);
    String note =
        health == HealthStatus.HEALTHY
            ? limit()
            : failure
                .filter(_ -> health == HealthStatus.UNHEALTHY || ranMillis >= QUIET_MILLIS)
                .map(text -> url(stage) + " " + text)
                .orElse(null);
    verdict = new ServerVerdict(check.port(), health, note);
  }

  private Stage stageAfter(ServerAnswer answer) {
    if (stage == Stage.UNKNOWN) {
      return answer == Plain.FOREIGN ? Stage.TCP : stage;
    } else if (answer instanceof ServerAnswer.Status(int code)
        && (stage == Stage.REACTS || stage == Stage.ERRS)) {
      return check.statuses().contains(code) ? Stage.HTTP : Stage.ERRS;
    }
    if (stage != Stage.REACTS || !(answer instanceof Plain plain)) {
      return stage;
    }
    return switch (plain) {
      case CLOSED, FOREIGN -> Stage.TCP;
      case ACCEPTED -> ++silences < SILENCES_MAX ? Stage.REACTS : Stage.TCP;
      case REFUSED, UNREACHABLE, NOT_ASKED -> stage;
    };
  }

  private Optional<String> failure(ServerAnswer answer, Stage known) {
    String inTime = " within " + check.timeout().toSeconds() + " s";
    return switch (answer) {
      case ServerAnswer.Status(int code) ->
          known != Stage.HTTP || check.statuses().contains(code)
              ? Optional.empty()
              : Optional.of("answers with the status " + code);
      case Plain plain ->
          switch (plain) {
            case REFUSED -> Optional.of("refuses connections");
            case UNREACHABLE -> Optional.of("accepts no connection" + inTime);
            case ACCEPTED ->
                Optional.of("does not answer" + inTime)
                    .filter(_ -> known == Stage.TCP || known == Stage.ERRS || known == Stage.HTTP);
            case CLOSED, FOREIGN ->
                Optional.of("gives no HTTP answer").filter(_ -> known == Stage.HTTP);
            case NOT_ASKED -> Optional.empty();
          };
    };
  }

  /** Says what an automatic check does not demand. */
  private @Nullable String limit() {
    String passes = url(stage) + ContainerWarnings.PASSES;
    return switch (stage) {
      case LISTENS, HTTP -> null;
      case TCP -> passes + "without HTTP";
      case ERRS -> passes + "with any status, as it has only had server errors";
      case UNKNOWN, REACTS -> passes + "without an answer, so a hang is not noticed";
    };
  }

  private String url(Stage known) {
    return switch (known) {
      case ERRS, HTTP -> "http://:" + check.port() + check.path();
      case LISTENS, TCP -> "tcp://:" + check.port();
      case UNKNOWN, REACTS -> "auto://:" + check.port();
    };
  }
}
