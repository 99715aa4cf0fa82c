package dev.ordinal.kit;

import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Resolves definitions and specs in one catalog. Equal requests are resolved once. */
final class Templates {
  private final Catalog seen;
  private final String cluster;
  private final String scheduler;
  private final Map<Request, Resolved> known = new HashMap<>();
  private final Map<String, Optional<TaskDefinition>> definitions = new HashMap<>();

  private record Request(String definition, TaskSpec spec) {}

  /** What a request stands for. */
  sealed interface Resolved {}

  record Valid(TaskTemplate template, Need need) implements Resolved {}

  record Invalid(String problem) implements Resolved {}

  Templates(Catalog seen, String cluster, String scheduler) {
    this.seen = seen;
    this.cluster = cluster;
    this.scheduler = scheduler;
  }

  /** The group of a scheduler's tasks. */
  static String group(String scheduler) {
    return "scheduler:" + scheduler;
  }

  Optional<TaskDefinition> definition(String text) {
    return definitions.computeIfAbsent(text, seen::definition);
  }

  Resolved resolve(String definition, TaskSpec spec) {
    return known.computeIfAbsent(new Request(definition, spec), this::resolve);
  }

  private Resolved resolve(Request request) {
    try {
      TaskDefinition definition = definition(request.definition()).orElse(null);
      if (definition == null) {
        return new Invalid("there is no task definition " + request.definition());
      }
      Rules rules = PlacementRules.of(group(scheduler), definition);
      TaskTemplate plain = TaskTemplate.of(cluster, definition, rules, scheduler);
      TaskTemplate template =
          request.spec().equals(TaskSpec.NONE) ? plain : request.spec().applyTo(plain);
      Sandboxes.check(seen, cluster, template.entitlement().share(), template.definition());
      TaskTemplate placed = template.inSandbox(seen);
      return new Valid(placed, Needs.of(placed.definition()));
    } catch (EcsException | IllegalArgumentException invalid) {
      return new Invalid(String.valueOf(invalid.getMessage()));
    }
  }
}
