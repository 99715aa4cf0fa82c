package dev.ordinal.console.cluster.view;

import com.google.common.base.Suppliers;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.waiting.Rejection;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Where a new task of a definition fits. Details are worded only for the instances shown. */
public final class DefinitionFit {
  private final Catalog catalog;
  private final String cluster;
  private final Need need;
  private final Rules rules;
  private final Supplier<Survey> survey = Suppliers.memoize(this::survey);

  /**
   * The result for a whole cluster.
   *
   * @param counts the number of instances for each kind of obstacle
   */
  public record Summary(int fitting, Map<String, Integer> counts) {}

  private record Survey(Set<String> fitting, Map<String, Integer> counts) {}

  private DefinitionFit(Catalog catalog, String cluster, TaskDefinition definition) {
    this.catalog = catalog;
    this.cluster = cluster;
    this.need = Needs.of(definition);
    this.rules = PlacementRules.of("family:" + definition.family(), definition);
  }

  /** Empty if no active definition has this name, as before its registration. */
  public static Optional<DefinitionFit> of(Catalog catalog, String cluster, String definition) {
    return catalog
        .definition(definition)
        .filter(TaskDefinition::isActive)
        .map(known -> new DefinitionFit(catalog, cluster, known));
  }

  public Summary summary() {
    return new Summary(survey.get().fitting().size(), survey.get().counts());
  }

  boolean fits(String instance) {
    return survey.get().fitting().contains(instance);
  }

  private Survey survey() {
    Survey found = new Survey(new HashSet<>(), new TreeMap<>());
    for (Instance instance : catalog.forPlacement(cluster)) {
      Obstacle obstacle = Planner.obstacle(instance, need, rules);
      if (obstacle == null) {
        found.fitting().add(instance.id());
      } else {
        found
            .counts()
            .merge(
                capitalized(WaitWords.label(Rejection.decisive(obstacle, instance, rules))),
                1,
                Integer::sum);
      }
    }
    return found;
  }

  /** Why the task does not fit on an instance of the cluster; empty if it does. */
  Optional<String> explain(String instance) {
    InstanceState state = catalog.instanceState(cluster, instance).orElseThrow();
    String remark = WaitWords.tooLarge(need, state.instance()).map(" (%s)"::formatted).orElse("");
    return Rejection.of(state.forPlacement(), need, rules)
        .map(rejection -> capitalized(WaitWords.clause(rejection)) + remark);
  }

  private static String capitalized(String words) {
    return Character.toUpperCase(words.charAt(0)) + words.substring(1);
  }
}
