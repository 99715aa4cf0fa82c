package dev.ordinal.replay.play;

import dev.ordinal.demo.stored.ClusterSetup;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.replay.trace.Trace;
import dev.ordinal.replay.trace.TraceTask;
import dev.ordinal.scheduler.chain.Port;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A task definition for each distinct demand of a trace. */
final class Definitions {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  private final Map<Demand, TaskDefinition> definitions = new LinkedHashMap<>();

  Definitions(Trace trace, Realm realm) {
    for (TraceTask task : trace.tasks()) {
      definitions.computeIfAbsent(
          task.demand(), demand -> define(realm, "size-" + (definitions.size() + 1), demand));
    }
  }

  /** Writes them directly, because the API refuses sizes that traces have, such as no memory. */
  void register(ClusterStore store) {
    ClusterSetup.define(store, List.copyOf(definitions.values()));
  }

  String arnOf(TraceTask task) {
    return Objects.requireNonNull(definitions.get(task.demand())).taskDefinitionArn();
  }

  private static TaskDefinition define(Realm realm, String family, Demand demand) {
    ObjectNode definition =
        EcsRecords.definitionJson(realm, family, demand.cpu(), demand.memory(), demand.gpu());
    for (String expression : demand.constraints()) {
      definition
          .withArray("/placementConstraints")
          .addObject()
          .put("type", "memberOf")
          .put("expression", expression);
    }
    for (Port port : demand.ports()) {
      definition
          .withArray("/containerDefinitions/0/portMappings")
          .addObject()
          .put("containerPort", port.number())
          .put("hostPort", port.number())
          .put("protocol", port.protocol().name().toLowerCase(Locale.ROOT));
    }
    return MAPPER.treeToValue(definition, TaskDefinition.class);
  }
}
