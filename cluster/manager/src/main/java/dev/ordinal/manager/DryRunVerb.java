package dev.ordinal.manager;

import dev.ordinal.common.Printable;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.Allocation;
import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.quota.QuotaCheck;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Confinements;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.Objection;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.terminal.Table;
import dev.ordinal.terminal.Within;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster dry-run}. */
@Command(
    name = "dry-run",
    description = "Says which tasks a request would preempt if preemption is on. Changes nothing.")
final class DryRunVerb extends StoreVerb {
  @Parameters(paramLabel = "DEFINITION", description = "FAMILY, FAMILY:REVISION or an ARN.")
  private String definition = "";

  @Within(min = 1, max = 100)
  @Option(
      names = "--count",
      paramLabel = "N",
      description = "The number of tasks (default: ${DEFAULT-VALUE}).")
  private int count = 1;

  @Option(names = "--gang", description = "They start all together, or none.")
  private boolean gang;

  @Option(
      names = "--precedence",
      paramLabel = "LEVEL",
      description = "0 to 1000, or job, task, service or daemon (default: ${DEFAULT-VALUE}).")
  private String precedence = "task";

  @Option(
      names = "--share",
      paramLabel = "NAME",
      description = "The share that they count towards (default: ${DEFAULT-VALUE}).")
  private String share = Entitlement.DEFAULT_SHARE;

  @Mixin private JsonOption json = new JsonOption();

  private record Result(
      long order,
      int wanted,
      int starting,
      List<String> reasons,
      List<Victim> victims,
      boolean preemption) {}

  private record Victim(String task, String group, String share, int precedence, String instance) {
    static Victim of(Allocation task) {
      return new Victim(
          task.id(),
          task.group(),
          task.entitlement().share(),
          task.entitlement().precedence(),
          task.slot().instance());
    }
  }

  @Override
  void requireMore(Rights rights, String cluster) {
    rights.require(ClusterRight.READ_FAMILY, DefinitionRights.family(definition));
  }

  @Override
  int run(ClusterStore store, String cluster) {
    Catalog seen = store.latest();
    Optional<Confinement> team = Confinements.of(seen, caller(), Entitlement.checkedName(share));
    // The request is of no scheduler, so no pause applies.
    Entitlement who =
        new Entitlement(
            Precedence.parse(precedence), 0, team.map(Confinement::team).orElse(share), "");
    TaskDefinition registered = seen.usableDefinition(definition);
    TaskDefinition known = team.map(each -> each.applyTo(registered)).orElse(registered);
    TaskTemplate tasks =
        TaskTemplate.of(cluster, known, PlacementRules.of("family:" + known.family(), known), null)
            .with(who)
            .inSandbox(seen);
    QuotaCheck limits = new QuotaCheck(seen, cluster, ReservationRows.in(seen, cluster));
    Resources each = Resources.of(Needs.of(known));
    PreemptionPlan plan =
        Preemption.dryRun(seen, tasks, count, gang, new Moment(store.host().clock().millis()));
    List<String> reasons = new ArrayList<>();
    if (plan.slots().size() < count) {
      limits
          .refusal(who, null, each.times(count), Resources.NONE)
          .map(WaitWords::line)
          .ifPresent(reasons::add);
      reasons.add("Preemption cannot make more room; see 'ordinal cluster explain'.");
      reasons.addAll(Objection.sentences(plan.objections()));
    }
    Result result =
        new Result(
            seen.order(),
            count,
            plan.slots().size(),
            reasons,
            plan.victims().stream().map(Victim::of).toList(),
            Sharing.policy(seen, cluster).preemption());
    json.printOr(result, () -> print(result));
    return 0;
  }

  private void print(Result result) {
    out()
        .printf(
            "At order ID %d, %d of %s would start, and %s would be preempted.%n",
            result.order(),
            result.starting(),
            Phrases.count(result.wanted(), "task"),
            Phrases.count(result.victims().size(), "task"));
    result.reasons().stream().map(Printable::line).forEach(out()::println);
    if (!result.victims().isEmpty()) {
      out().println(table(result.victims()).text());
      if (!result.preemption()) {
        out().println("Preemption is off. Switch it on with 'ordinal cluster preemption on'.");
      }
    }
  }

  private static Table table(List<Victim> victims) {
    Table table = new Table("task", "group", "share", "precedence", "instance");
    victims.forEach(each ->
        table.row(
            IdCell.of(each.task()),
            each.group(),
            each.share(),
            each.precedence(),
            IdCell.of(each.instance())));
    return table;
  }
}
