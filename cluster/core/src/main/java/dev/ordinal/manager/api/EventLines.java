package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Changed;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.EventFormat;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/**
 * Events of clusters as lines of JSON. Each has the task or instance as {@code DescribeTasks} or
 * {@code DescribeContainerInstances} returned it right after the change.
 */
public record EventLines(EventFormat format, Realm realm) {
  private static final JsonMapper MAPPER = Times.TEXT.mapper();
  private static final String TASK = "ECS Task State Change";
  private static final String INSTANCE = "ECS Container Instance State Change";

  /**
   * One event.
   *
   * @param order the order ID of the change; to continue a stream, ask for what comes after it
   * @param detail as the API describes it, with times as texts
   */
  private record Event(
      String version,
      String id,
      @JsonProperty("detail-type") String detailType,
      String source,
      String account,
      Moment time,
      String region,
      List<String> resources,
      long order,
      Object detail) {}

  private record CloudEvent(
      String specversion,
      String id,
      String source,
      String type,
      String subject,
      Moment time,
      String datacontenttype,
      String sequence,
      Object data) {
    private static CloudEvent of(Event event) {
      return new CloudEvent(
          "1.0",
          event.id(),
          "urn:aws:ecs:%s:%s".formatted(event.region(), event.account()),
          event.detailType(),
          event.resources().getFirst(),
          event.time(),
          "application/json",
          Long.toString(event.order()),
          event.detail());
    }
  }

  /** Adds the cluster, which the description of an instance lacks. */
  private record OfInstance(String clusterArn, @JsonUnwrapped DescribedInstance instance) {}

  /** One line for each changed task and instance, without line breaks. */
  public List<String> of(Changed changed, Moment now) {
    List<String> lines = new ArrayList<>();
    for (Task task : changed.tasks()) {
      DescribedTask described = DescribedTask.of(new Versioned<>(task, changed.order()));
      lines.add(line(TASK, task.taskArn(), changed.order(), now, described));
    }
    for (InstanceState state : changed.instances()) {
      lines.add(
          line(
              INSTANCE,
              state.instance().containerInstanceArn(),
              changed.order(),
              now,
              new OfInstance(
                  realm.arn(Realm.Kind.CLUSTER, state.cluster()), DescribedInstance.of(state))));
    }
    return lines;
  }

  private String line(String type, String arn, long order, Moment now, Object detail) {
    Event event =
        new Event(
            "0",
            TaskTemplate.id(arn, Math.toIntExact(order & Integer.MAX_VALUE)),
            type,
            "aws.ecs",
            realm.account(),
            now,
            realm.region(),
            List.of(arn),
            order,
            detail);
    return MAPPER.writeValueAsString(
        switch (format) {
          case CLOUDWATCH -> event;
          case CLOUDEVENTS -> CloudEvent.of(event);
        });
  }
}
