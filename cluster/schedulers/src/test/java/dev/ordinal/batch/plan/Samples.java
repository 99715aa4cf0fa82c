package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;

/** What the tests of this package are about: grading, a task of which needs one unit and 1 MiB. */
final class Samples {
  static final TaskDefinition GRADE =
      new TaskDefinition(
          "arn:aws:ecs:r:1:task-definition/grade:1",
          "grade",
          1,
          TaskDefinition.Status.ACTIVE,
          null,
          null,
          List.of(
              new ContainerDefinition(
                  "grade", "any", 1, 1, null, List.of(), List.of(), null, null, null, List.of(),
                  List.of(), List.of(), null, null, null, null, null, null, null, null, null, null,
                  null, null, null, null, null, null, null, null, null, null, null, null, null,
                  null, null, null, null, null, null)),
          List.of(),
          List.of(),
          List.of(),
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null,
          null);

  private Samples() {}

  /** Submitted at {@code millis}. */
  static Job job(String name, JobRequest wish, long millis) {
    return Job.submitted(name, wish, new Moment(millis), 0);
  }

  static JobRequest wish(int count, boolean gang, int priority, String share) {
    return JobRequest.builder("default", GRADE.taskDefinitionArn())
        .count(count)
        .gang(gang)
        .priority(priority)
        .share(share)
        .retries(1)
        .deadlineSeconds(60)
        .build();
  }
}
