package dev.ordinal.manager;

import dev.ordinal.engine.work.Seconds;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Switch;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster preemption}. */
@Command(
    name = "preemption",
    description = "Shows or sets whether tasks are stopped for higher precedence and guarantees.")
final class PreemptionVerb extends ShowOrChangeVerb {
  @Parameters(
      arity = "0..1",
      paramLabel = "on|off",
      converter = Grammar.OnOff.class,
      description = "It is off in a new cluster.")
  private @Nullable Switch setting;

  @Option(
      names = "--min-run-time",
      paramLabel = "TIME",
      converter = Grammar.Time.class,
      description =
          "How long after its launch a task is safe from preemption. A new cluster has 0.")
  private @Nullable Duration minRunTime;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  boolean changes() {
    return setting != null || minRunTime != null;
  }

  @Override
  int run(ClusterStore store, String cluster) {
    SharingControl control = new SharingControl(store, cluster);
    if (minRunTime != null) {
      control.setMinRunSeconds(Seconds.of(minRunTime));
    }
    if (setting != null) {
      control.setPreemption(setting == Switch.ON);
    }
    SharingPolicy policy = Sharing.policy(store.latest(), cluster);
    if (json.isOn()) {
      json.print(ClusterSettings.Preemption.of(policy));
      return 0;
    }
    out().printf("preemption is %s%n", Switch.text(policy.preemption()));
    if (minRunTime != null || policy.minRunSeconds() > 0) {
      out().printf("the minimum run time is %ds%n", policy.minRunSeconds());
    }
    return 0;
  }
}
