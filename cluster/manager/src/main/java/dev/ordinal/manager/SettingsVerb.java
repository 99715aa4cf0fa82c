package dev.ordinal.manager;

import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.model.ClusterLimits;
import dev.ordinal.manager.network.FileSource;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.OneClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Switch;
import dev.ordinal.terminal.Table;
import java.time.Duration;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code ordinal cluster settings}. Each row, read from left to right, is a command that sets it.
 */
@Command(
    name = "settings",
    description = "Shows all settings of a cluster, each with the command that changes it.")
final class SettingsVerb extends OneClusterVerb {
  private static final String NEVER = "never";

  @Mixin private JsonOption json = new JsonOption();

  @Override
  protected int run(VerbContext context) {
    String name = cluster(context.rights(), ClusterRight.READ_CLUSTER);
    Catalog seen = context.store().current();
    ClusterSettings settings =
        ClusterSettings.of(
            seen, TaskSelection.activeCluster(seen, name), context.rights().hasAll(false));
    json.printOr(settings, () -> out().println(table(settings).text()));
    return 0;
  }

  private static Table table(ClusterSettings settings) {
    Table table = new Table("setting", "value");
    addSharing(table, settings);
    addLimits(table, settings.limits());
    addNetwork(table, settings.network());
    settings.fileSystems().forEach((id, source) -> addFileSystem(table, id, source));
    ClusterSettings.History history = settings.history();
    if (history != null) {
      table.row("cluster history --mib", Long.toString(history.limitBytes() >> 20));
      table.row("cluster history --keep", time(history.keepSeconds()));
    }
    addQueue(table, settings.queue());
    return table;
  }

  private static void addSharing(Table table, ClusterSettings settings) {
    table.row("cluster preemption", Switch.text(settings.preemption().on()));
    table.row("cluster preemption --min-run-time", time(settings.preemption().minRunSeconds()));
    settings
        .quotas()
        .forEach((share, quota) -> {
          table.row("cluster quota " + share + " --ceiling", amounts(quota.ceiling()));
          table.row("cluster quota " + share + " --guarantee", amounts(quota.guarantee()));
        });
    settings
        .defaultSizes()
        .forEach((share, size) ->
            table.row(
                "cluster quota " + share + " --default-size",
                "cpu=" + size.cpu() + ",memory=" + size.memory()));
    settings
        .sandboxes()
        .forEach(
            (share, sandbox) -> table.row("cluster sandbox " + share, SandboxVerb.words(sandbox)));
    settings.paused().forEach(scheduler -> table.row("cluster pause", scheduler));
  }

  private static void addLimits(Table table, ClusterLimits limits) {
    Long lostAfter = limits.lostAfterSeconds();
    table.row("cluster limits --lost-after", lostAfter == null ? NEVER : time(lostAfter));
    table.row("cluster limits --run-task-waits", limits.alwaysWaits() ? "always" : "managed");
    table.row("cluster limits --wait", time(limits.waitSeconds()));
    table.row("cluster limits --waiting-max", Integer.toString(limits.waitingMax()));
    table.row("cluster limits --token-lifetime", Durations.text(limits.tokenLifetime()));
  }

  private static void addNetwork(Table table, ClusterSettings.Network network) {
    table.row("cluster network", Switch.text(network.on()));
    if (network.range() != null) {
      table.row("cluster network --range", network.range());
      table.row("cluster network --port", String.valueOf(network.port()));
      table.row("cluster network --mtu", String.valueOf(network.mtu()));
      table.row("cluster network --publish", String.valueOf(network.publish()));
    }
  }

  private static void addFileSystem(Table table, String id, FileSource source) {
    if (source.server() == null) {
      table.row("cluster file-system " + id + " --path", source.path());
    } else {
      table.row(
          "cluster file-system " + id + " --nfs",
          "%s:%s --options=%s".formatted(source.server(), source.path(), source.options()));
    }
  }

  private static void addQueue(Table table, Queue queue) {
    table.row("batch queue --backfill", Switch.text(queue.backfill()));
    table.row("batch queue --patience", time(queue.patienceSeconds()));
    table.row("batch queue --preemption", Switch.text(queue.preemption()));
    table.row("batch queue --half-life", queue.halfLifeDays() + "d");
    table.row(
        "batch queue --takeover-after",
        queue.takeoverSeconds() == 0 ? NEVER : time(queue.takeoverSeconds()));
    queue
        .weights()
        .forEach((share, weight) -> table.row("batch queue --weight", share + "=" + weight));
    queue
        .schedulers()
        .forEach((share, name) -> table.row("batch queue --scheduler", share + "=" + name));
  }

  private static String time(long seconds) {
    return Durations.text(Duration.ofSeconds(seconds));
  }

  private static String amounts(Resources amounts) {
    return Stream.of(Resources.Kind.values())
        .map(kind -> kind.word() + "=" + amount(kind, amounts.get(kind)))
        .collect(Collectors.joining(","));
  }

  private static String amount(Resources.Kind kind, long amount) {
    return amount == Resources.NO_LIMIT ? "none" : kind.number(amount);
  }
}
