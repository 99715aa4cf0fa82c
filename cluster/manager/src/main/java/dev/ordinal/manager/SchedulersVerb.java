package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.SchedulerFigures;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.AnyClusterOption;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code ordinal cluster schedulers}. */
@Command(
    name = "schedulers",
    description =
        "Shows for each running scheduler how many tasks it tried to place, how old its"
            + " view of the clusters was, and its conflicts, by cause and by instance.")
final class SchedulersVerb extends ClusterVerb {
  @Mixin private AnyClusterOption cluster = new AnyClusterOption();

  @Mixin private JsonOption json = new JsonOption();

  private record Line(
      String scheduler,
      Moment since,
      SchedulerFigures.Tasks tasks,
      SchedulerFigures.Views views,
      Map<?, Long> conflicts,
      Map<String, Long> instances) {}

  @Override
  protected int run(VerbContext context) {
    cluster.check(context);
    context.rights().requireAll(false);
    List<SchedulerFigures> schedulers = context.store().current().schedulers();
    if (json.isOn()) {
      schedulers.forEach(each ->
          json.print(
              new Line(
                  each.scheduler(),
                  each.since(),
                  each.tasks(),
                  each.views(),
                  each.conflicts(),
                  each.instances())));
      return 0;
    }
    schedulers.forEach(each -> out().print(told(each)));
    out().printf("%d schedulers%n", schedulers.size());
    return 0;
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
