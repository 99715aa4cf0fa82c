package dev.ordinal.manager;

import dev.ordinal.engine.work.Seconds;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.LimitRows;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordinal cluster limits}. */
@Command(
    name = "limits",
    sortOptions = false,
    description =
        "Shows or sets how long tasks wait for capacity, when a dead machine's tasks end,"
            + " and how long their tokens last.")
final class LimitsVerb extends ShowOrChangeVerb {
  private static final String NEVER = "never";

  @Option(
      names = "--lost-after",
      paramLabel = "TIME|never",
      converter = Grammar.TimeOrNever.class,
      description =
          "End a task whose agent has been cut off for this time, such as 5m, or never. It applies"
              + " to jobs, wishes and RunTask that start from now on. A new cluster has never.")
  private @Nullable Duration lostAfter;

  @Option(
      names = "--run-task-waits",
      paramLabel = "always|managed",
      description =
          "Which requests wait for capacity: all, or those for Fargate and for providers with"
              + " managed scaling. A new cluster has managed.")
  private @Nullable String waits;

  @Option(
      names = "--wait",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      description =
          "How long such a task waits, also one that waits already. A new cluster has 30m.")
  private @Nullable Duration wait;

  @Within(min = 0, max = ClusterLimits.WAITING_MAX)
  @Option(
      names = "--waiting-max",
      paramLabel = "N",
      description = "How many such tasks wait at a time. A new cluster has 1000.")
  private @Nullable Integer waitingMax;

  @Option(
      names = "--token-lifetime",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      description =
          "How long a new token of a task's role is valid, from 15s to 1h. A new cluster has 5m.")
  private @Nullable Duration tokenLifetime;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  boolean changes() {
    return lostAfter != null
        || waits != null
        || wait != null
        || waitingMax != null
        || tokenLifetime != null;
  }

  @Override
  int run(ClusterStore store, String cluster) {
    ClusterLimits before = LimitRows.of(store.latest(), cluster);
    if (!changed(before).tokenLifetime().equals(before.tokenLifetime())) {
      Versions.require(store.latest(), ClusterLevel.V0_10, "--token-lifetime");
    }
    if (!changed(before).equals(before)) {
      store.update(draft -> LimitRows.put(draft, cluster, changed(LimitRows.of(draft, cluster))));
    }
    ClusterLimits now = LimitRows.of(store.latest(), cluster);
    json.printOr(now, () -> print(now));
    return 0;
  }

  private void print(ClusterLimits now) {
    out()
        .printf(
            "lost-after      %s%nrun-task-waits  %s%nwait            %ds%nwaiting-max     %d%n",
            now.lostAfterSeconds() == null ? NEVER : now.lostAfterSeconds() + "s",
            now.alwaysWaits() ? "always" : "managed",
            now.waitSeconds(),
            now.waitingMax());
    out().printf("token-lifetime  %ds%n", now.tokenLifetime().toSeconds());
  }

  private ClusterLimits changed(ClusterLimits before) {
    Long lostAfterSeconds =
        switch (lostAfter) {
          case null -> before.lostAfterSeconds();
          case Duration time when time.equals(Durations.NEVER) -> null;
          case Duration time -> Long.valueOf(Seconds.of(time));
        };
    boolean alwaysWaits =
        switch (waits) {
          case null -> before.alwaysWaits();
          case "always", "managed" -> "always".equals(waits);
          case String other ->
              throw new IllegalArgumentException(
                  "--run-task-waits is always or managed, not '%s'".formatted(other));
        };
    return new ClusterLimits(
        lostAfterSeconds,
        alwaysWaits,
        wait == null ? before.waitSeconds() : Seconds.of(wait),
        Objects.requireNonNullElse(waitingMax, before.waitingMax()),
        Seconds.of(Objects.requireNonNullElse(tokenLifetime, before.tokenLifetime())));
  }
}
