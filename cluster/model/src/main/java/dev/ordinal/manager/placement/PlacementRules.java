package dev.ordinal.manager.placement;

import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.scheduler.chain.Topology;
import dev.ordinal.scheduler.query.InstanceQuery;
import dev.ordinal.scheduler.query.MalformedQueryException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Parses placement constraints and strategies. */
public final class PlacementRules {
  private static final int CONSTRAINTS_MAX = 10;
  private static final int STRATEGIES_MAX = 5;
  private static final String ATTRIBUTE = "attribute:";

  private PlacementRules() {}

  /** The rules of tasks that have only the constraints of their definition. */
  public static Rules of(String group, TaskDefinition definition) {
    return of(group, definition, List.of(), List.of());
  }

  /** The same with {@code more} constraints; throws {@link EcsException} if one is not valid. */
  public static Rules of(
      String group,
      TaskDefinition definition,
      List<PlacementConstraint> more,
      List<PlacementStrategy> strategies) {
    List<PlacementConstraint> constraints = new ArrayList<>(definition.placementConstraints());
    constraints.addAll(more);
    if (constraints.size() > CONSTRAINTS_MAX) {
      throw EcsException.invalid(
          "There are at most %d placement constraints, with those of the task definition, not %d.",
          CONSTRAINTS_MAX, constraints.size());
    }
    if (strategies.size() > STRATEGIES_MAX) {
      throw EcsException.invalid(
          "There are at most %d placement strategies, these are %d.",
          STRATEGIES_MAX, strategies.size());
    }
    List<InstanceQuery> queries = new ArrayList<>();
    boolean distinct = false;
    for (PlacementConstraint constraint : constraints) {
      switch (String.valueOf(constraint.type())) {
        case "memberOf" -> queries.add(query(String.valueOf(constraint.expression())));
        case "distinctInstance" -> distinct = true;
        case String other ->
            throw EcsException.invalid(
                "A placement constraint is of type distinctInstance or memberOf, not %s.", other);
      }
    }
    List<Strategy> chain =
        strategies.stream().map(each -> strategy(each, group.startsWith(Service.GROUP))).toList();
    int packing = chain.indexOf(new Strategy.LeastFragmented());
    if (packing >= 0 && (packing < chain.size() - 1 || chain.contains(new Strategy.AnyOfThem()))) {
      throw EcsException.invalid(
          "The strategy least-fragmented chooses one instance. Put it last, and leave out random.");
    }
    return new Rules(
        group, queries, distinct, chain.isEmpty() ? List.of(new Strategy.SpareGpus()) : chain);
  }

  /** Throws {@link IllegalArgumentException} if no instance can have the topology's attribute. */
  public static void check(Topology topology) {
    try {
      if (topology.sameAttribute() != null) {
        var _ = Attribute.of(topology.sameAttribute(), null).checked();
      }
    } catch (EcsException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Reads {@code TYPE} or {@code TYPE:FIELD}; throws {@link EcsException} if it is not valid. */
  public static PlacementStrategy strategyNamed(String text) {
    String[] parts = text.split(":", 2);
    PlacementStrategy named = new PlacementStrategy(parts[0], parts.length > 1 ? parts[1] : null);
    var _ = strategy(named, false);
    return named;
  }

  /** Parses an expression of the cluster query language. */
  public static InstanceQuery query(String expression) {
    try {
      return InstanceQuery.parse(expression);
    } catch (MalformedQueryException malformed) {
      throw EcsException.invalid("Invalid expression: %s.", malformed.getMessage());
    }
  }

  private static Strategy strategy(PlacementStrategy strategy, boolean isOfService) {
    if (strategy.ranksByNumbers() && !isOfService) {
      throw EcsException.invalid(
          "The placement strategy %s works only for services. Use a memberOf constraint, such"
              + " as 'attribute:NAME < 5'.",
          strategy.type());
    }
    String field = strategy.field() == null ? "" : strategy.field();
    return switch (String.valueOf(strategy.type())) {
      case "random" -> new Strategy.AnyOfThem();
      case "binpack" -> new Strategy.Binpack(amount("binpack", field));
      case "least-loaded" -> new Strategy.LeastLoaded(amount("least-loaded", field));
      case "lowest", "highest" -> byNumber(field, "highest".equals(strategy.type()));
      case "least-fragmented" -> leastFragmented(field);
      case "spread" -> spread(field);
      case String other ->
          throw EcsException.invalid(
              "A placement strategy is of type random, spread, binpack, least-fragmented,"
                  + " least-loaded, lowest or highest, not %s.",
              other);
    };
  }

  private static Strategy leastFragmented(String field) {
    if (!field.isEmpty()) {
      throw EcsException.invalid("A least-fragmented strategy has no field. Remove '%s'.", field);
    }
    return new Strategy.LeastFragmented();
  }

  private static Strategy byNumber(String field, boolean highest) {
    if (!field.startsWith(ATTRIBUTE)) {
      throw EcsException.invalid(
          "The field of the strategies lowest and highest is attribute:NAME, not '%s'.", field);
    }
    return new Strategy.ByNumber(
        Attribute.of(field.substring(ATTRIBUTE.length()), null).checked().name(), highest);
  }

  private static Strategy.Amount amount(String type, String field) {
    return switch (field.toLowerCase(Locale.ROOT)) {
      case "cpu" -> Strategy.Amount.CPU;
      case "memory" -> Strategy.Amount.MEMORY;
      default ->
          throw EcsException.invalid(
              "The field of a %s strategy is cpu or memory, not '%s'.", type, field);
    };
  }

  private static Strategy spread(String field) {
    if (field.equalsIgnoreCase("instanceId") || field.equalsIgnoreCase("host")) {
      return new Strategy.SpreadOverInstances();
    } else if (field.startsWith(ATTRIBUTE) && field.length() > ATTRIBUTE.length()) {
      return new Strategy.SpreadOverAttribute(field.substring(ATTRIBUTE.length()));
    }
    throw EcsException.invalid(
        "The field of a spread strategy is instanceId, host or attribute:NAME, not '%s'.", field);
  }
}
