package dev.ordinal.scheduler.chain;

import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Tests many instances for one kind of task. Instances share few distinct sets of attributes, so
 * conditions on attributes are evaluated once for each set.
 */
final class Feasibility implements Predicate<Instance> {
  private final Need need;
  private final List<InstanceQuery> onAttributes;
  private final Need otherNeeds;
  private final Rules otherRules;
  private final Map<Kind, Boolean> verdicts = new HashMap<>();

  private record Kind(Map<String, String> attributes, boolean runsContainers) {}

  Feasibility(Need need, Rules rules) {
    this.need = need;
    this.onAttributes =
        rules.queries().stream().filter(InstanceQuery::looksOnlyAtAttributes).toList();
    this.otherNeeds =
        new Need(need.cpu(), need.memory(), need.ports(), List.of(), need.gpu(), List.of());
    this.otherRules =
        new Rules(
            rules.group(),
            rules.queries().stream().filter(query -> !query.looksOnlyAtAttributes()).toList(),
            rules.distinctInstance(),
            List.of());
  }

  @Override
  public boolean test(Instance instance) {
    return Planner.obstacle(instance, otherNeeds, otherRules) == null && hasAttributes(instance);
  }

  private boolean hasAttributes(Instance instance) {
    return verdicts.computeIfAbsent(
        new Kind(instance.attributes(), instance.agent().runsContainers()),
        _ ->
            instance.hasAttributesFor(need)
                && onAttributes.stream().allMatch(query -> query.matches(instance)));
  }
}
