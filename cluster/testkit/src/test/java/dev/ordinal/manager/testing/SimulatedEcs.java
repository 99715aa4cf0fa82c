package dev.ordinal.manager.testing;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.ordinal.manager.model.EcsException;
import dev.ordinal.testkit.SimulatedCluster;
import tools.jackson.databind.JsonNode;

/** Calls the ECS API of a simulated cluster with JSON in which ' stands for ". */
public record SimulatedEcs(SimulatedCluster cluster) {
  public JsonNode call(String operation, String body) {
    return cluster.call(operation, body.replace('\'', '"'));
  }

  /** Returns the error that answers the call: {@code TYPE: MESSAGE}. */
  public String error(String operation, String body) {
    EcsException error = assertThrows(EcsException.class, () -> call(operation, body));
    return error.kind().wireName() + ": " + error.getMessage();
  }
}
