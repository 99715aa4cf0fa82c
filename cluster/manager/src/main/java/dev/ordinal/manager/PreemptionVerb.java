package dev.ordinal.manager;

import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sharing;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster preemption}. */
@Command(
    name = "preemption",
    description = "Shows or sets whether tasks are stopped for higher precedence and guarantees.")
final class PreemptionVerb extends StoreVerb {
  @Parameters(arity = "0..1", paramLabel = "on|off", description = "It is off in a new cluster.")
  private @Nullable String setting;

  @Override
  int run(ClusterStore store, String cluster) {
    switch (setting) {
      case null -> {}
      case "on", "off" -> new SharingControl(store, cluster).setPreemption("on".equals(setting));
      case String other ->
          throw new IllegalArgumentException("preemption is on or off, not '%s'".formatted(other));
    }
    out()
        .printf(
            "preemption is %s%n",
            Sharing.policy(store.latest(), cluster).preemption() ? "on" : "off");
    return 0;
  }
}
