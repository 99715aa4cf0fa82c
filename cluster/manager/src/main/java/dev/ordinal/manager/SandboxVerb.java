package dev.ordinal.manager;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.catalog.Versions;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Switch;
import dev.ordinal.terminal.Within;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster sandbox}. */
@Command(
    name = "sandbox",
    sortOptions = false,
    description =
        "Shows or sets whether the tasks of a share run without root, capabilities and network,"
            + " on a read-only image.")
final class SandboxVerb extends ShowOrChangeVerb {
  private static final String DEFAULT_RUNTIME = "default";

  @Parameters(index = "0", paramLabel = "SHARE", description = "Its name.")
  private String share = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "on|off",
      converter = Grammar.OnOff.class,
      description = "It is off for a new share.")
  private @Nullable Switch setting;

  @Within(min = 1)
  @Option(
      names = "--disk",
      paramLabel = "MIB",
      converter = Grammar.Mebibytes.class,
      description = "The size of each writable folder, such as /tmp. A new sandbox has 128.")
  private @Nullable Integer diskMib;

  @Within(min = 1, max = Confinement.PROCESSES_MAX)
  @Option(
      names = "--processes",
      paramLabel = "N",
      description = "The most processes and threads of a container. A new sandbox has 256.")
  private @Nullable Integer processes;

  @Option(
      names = "--runtime",
      paramLabel = "NAME|default",
      description = "A runtime of Docker, such as runsc. A new sandbox has the engine's default.")
  private @Nullable String runtime;

  @Mixin private JsonOption json = new JsonOption();

  /** The sandbox is null while it is off. */
  private record Result(String share, boolean on, @JsonUnwrapped @Nullable Sandbox sandbox) {}

  @Override
  boolean changes() {
    return setting != null || hasOptions();
  }

  private boolean hasOptions() {
    return diskMib != null || processes != null || runtime != null;
  }

  @Override
  int run(ClusterStore store, String cluster) {
    String _ = Entitlement.checkedName(share);
    if (changes()) {
      if (setting != Switch.OFF) {
        Versions.require(store.latest(), ClusterLevel.V0_10, "A sandbox");
      }
      store.update(draft ->
          Sandboxes.put(draft, cluster, share, changed(Sandboxes.of(draft, cluster, share))));
    }
    Catalog seen = store.current();
    Sandbox now = Sandboxes.of(seen, cluster, share).orElse(null);
    json.printOr(
        new Result(share, now != null, now),
        () ->
            out()
                .printf(
                    "the sandbox of share %s is %s%n", share, now == null ? "off" : words(now)));
    if (now != null) {
      warn(seen, cluster, now);
    }
    return 0;
  }

  private @Nullable Sandbox changed(Optional<Sandbox> stored) {
    if (setting == Switch.OFF || (setting == null && stored.isEmpty())) {
      if (hasOptions()) {
        throw new IllegalArgumentException(
            "--disk, --processes and --runtime need a sandbox; say 'sandbox %s on'"
                .formatted(share));
      }
      return null;
    }
    Sandbox before = stored.orElse(Sandbox.USUAL);
    String named = runtime == null ? before.runtime() : runtime;
    return new Sandbox(
        Objects.requireNonNullElse(diskMib, before.diskMib()),
        Objects.requireNonNullElse(processes, before.processes()),
        DEFAULT_RUNTIME.equals(named) ? null : named);
  }

  private void warn(Catalog seen, String cluster, Sandbox sandbox) {
    if (!Versions.allow(seen, ClusterLevel.V0_10)) {
      err()
          .println(
              "An older manager ignores the sandbox, and starts the share's tasks without it."
                  + " Upgrade or stop that manager; see 'ordinal cluster versions'.");
    }
    List<InstanceState> instances =
        seen.instanceStates(cluster).stream()
            .filter(each -> seen.registered(cluster, each.id()).isPresent())
            .toList();
    if (instances.stream().allMatch(each -> sandbox.lackOf(each.instance()).isPresent())) {
      err()
          .printf(
              "No instance can enforce it, so the share's work waits."
                  + " Add an agent with --docker%s.%n",
              sandbox.runtime() == null ? "" : " and the runtime " + sandbox.runtime());
    }
    long outside =
        instances.stream()
            .flatMap(each -> seen.tasksOn(cluster, each.id()).stream())
            .map(Versioned::value)
            .filter(task -> task.entitlement().share().equals(share) && !task.progress().isToStop())
            .filter(task -> Sandboxes.isOutside(seen, task))
            .count();
    if (outside > 0) {
      err()
          .printf(
              "Tasks that are older than this setting and keep running without it: %d."
                  + " Stop them, or deploy their services again.%n",
              outside);
    }
  }

  /** Returns the arguments that set it. */
  static String words(Sandbox sandbox) {
    return "on --disk %d --processes %d --runtime %s"
        .formatted(
            sandbox.diskMib(),
            sandbox.processes(),
            Objects.requireNonNullElse(sandbox.runtime(), DEFAULT_RUNTIME));
  }
}
