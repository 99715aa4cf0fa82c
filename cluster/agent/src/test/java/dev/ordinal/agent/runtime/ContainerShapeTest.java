package dev.ordinal.agent.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class ContainerShapeTest {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  @Test
  void onlyVolumesWithoutAPlaceOfTheirOwnEndWithTheTask() {
    PayloadMessage.OfTask task =
        MAPPER.readValue(
            """
            {"arn": "task/id", "family": "site", "version": "1", "desiredStatus": "RUNNING",
             "overrides": "{}",
             "volumes": [
               {"name": "data", "host": {"sourcePath": "site_data"}},
               {"name": "pages", "host": {"sourcePath": "/srv/pages"}},
               {"name": "empty", "host": {}},
               {"name": "blank", "host": {"sourcePath": ""}},
               {"name": "scratch"}],
             "containers": [{"name": "db", "image": "any", "cpu": 1, "memory": 1,
               "essential": true, "environment": {}, "links": [], "portMappings": [],
               "volumesFrom": [], "overrides": "{}",
               "mountPoints": [
                 {"sourceVolume": "data", "containerPath": "/data"},
                 {"sourceVolume": "pages", "containerPath": "/pages"},
                 {"sourceVolume": "empty", "containerPath": "/empty"},
                 {"sourceVolume": "blank", "containerPath": "/blank"},
                 {"sourceVolume": "scratch", "containerPath": "/scratch"}]}]}
            """,
            PayloadMessage.OfTask.class);
    ContainerShape shape = new ContainerShape(task, task.containers().getFirst(), Optional.empty());
    assertThat(shape.ownVolumes())
        .containsExactly("ecs-site-1-empty-id", "ecs-site-1-blank-id", "ecs-site-1-scratch-id");
  }
}
