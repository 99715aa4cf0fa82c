package dev.ordinal.manager;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.exec.ExecVerb;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.secrets.SecretVerbs;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.StoreOptions;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verb {@code cluster}: what the ECS API does not offer. */
@Command(
    name = "ordinal cluster",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "VERB",
    description = "Shows what runs in a cluster and what is wrong, and stores secrets.",
    subcommands = {
      ServicesVerb.class,
      TasksVerb.class,
      InstancesVerb.class,
      WhyVerb.class,
      LogsVerb.class,
      ExecVerb.class,
      ExplainVerb.class,
      SharesVerb.class,
      UsageVerb.class,
      HistoryVerb.class,
      QuotaVerb.class,
      PreemptionVerb.class,
      LimitsVerb.class,
      DryRunVerb.class,
      PauseVerb.class,
      ResumeVerb.class,
      AuditVerb.class,
      StopUnknownVerb.class,
      SecretVerbs.class
    })
public final class ClusterMain {
  private ClusterMain() {}

  public static void main(String[] arguments) {
    String[] given = arguments.length == 0 ? new String[] {"--help"} : arguments;
    System.exit(line().execute(given));
  }

  /** The command line, for those who run it in their own process. */
  public static CommandLine line() {
    return CommandLines.of(new ClusterMain(), new PlainErrors());
  }

  @Command(
      name = "schedulers",
      mixinStandardHelpOptions = true,
      sortOptions = false,
      description =
          "Shows for each running scheduler how many tasks it tried to place, how old its"
              + " view of the clusters was, and its conflicts, by cause and by instance.")
  int schedulers(@Mixin StoreOptions store) {
    try (OrdinalClient client = OrdinalClient.builder(store.addresses()).name("ordinal").build()) {
      List<SchedulerFigures> schedulers = new DirectStore(client).current().schedulers();
      schedulers.forEach(each -> System.out.print(told(each)));
      System.out.printf("%d schedulers%n", schedulers.size());
      return 0;
    }
  }

  /** The figures of one scheduler, as a paragraph. */
  private static String told(SchedulerFigures figures) {
    SchedulerFigures.Tasks tasks = figures.tasks();
    SchedulerFigures.Views views = figures.views();
    return """
    %s, since %s
      attempts   %d, of these %d retries; %d placed
      view       %.1f transactions old on average, %d at most, in %d decisions
      conflicts  %s
      instances  %s
    """
        .formatted(
            Printable.of(figures.scheduler()),
            Instant.ofEpochMilli(figures.since().millis()),
            tasks.attempts(),
            tasks.retries(),
            tasks.placed(),
            views.ageMean(),
            views.ageMax(),
            views.decisions(),
            most(figures.conflicts()),
            most(figures.instances()));
  }

  private static <K> String most(SortedMap<K, Long> counts) {
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .sorted(Map.Entry.<K, Long>comparingByValue().reversed())
            .map(each -> each.getKey().toString().toLowerCase(Locale.ROOT) + " " + each.getValue())
            .collect(Collectors.joining(", "));
  }
}
