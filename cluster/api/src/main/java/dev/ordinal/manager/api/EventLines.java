package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.common.collect.Iterables;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Changed;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.inspect.JobRuns;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.EventFormat;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ServiceChange;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.json.JsonMapper;

/**
 * Events of clusters as lines of JSON. Those of a task or instance have its description as it was
 * right after the change.
 */
public record EventLines(EventFormat format, Realm realm, Rights reader) {
  private static final JsonMapper MAPPER = Times.TEXT.mapper();
  private static final String TASK = "ECS Task State Change";
  private static final String JOB = "Batch Job State Change";
  private static final String INSTANCE = "ECS Container Instance State Change";

  /** Serves a reader from whom nothing is hidden. */
  public EventLines(EventFormat format, Realm realm) {
    this(format, realm, Rights.ALL);
  }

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
      Object detail) {
    /** With an ID of its own, as one transaction can cause several events about a service. */
    private Event numbered(int index) {
      return new Event(
          version,
          TaskTemplate.id(id, index),
          detailType,
          source,
          account,
          time,
          region,
          resources,
          order,
          detail);
    }
  }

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

  /** One line for each event of a transaction, without line breaks. */
  public List<String> of(Changed changed, Moment now) {
    List<String> lines = new ArrayList<>();
    for (Task task : Iterables.concat(changed.tasks(), changed.unplaced())) {
      DescribedTask described =
          DescribedTask.of(
              new Versioned<>(reader.in(task.clusterName()).shown(task), changed.order()));
      lines.add(line(event(TASK, task.taskArn(), changed.order(), now, described)));
    }
    for (InstanceState state : changed.instances()) {
      String arn = state.instance().containerInstanceArn();
      OfInstance described =
          new OfInstance(
              realm.arn(Realm.Kind.CLUSTER, state.cluster()), DescribedInstance.of(state));
      lines.add(line(event(INSTANCE, arn, changed.order(), now, described)));
    }
    for (ServiceChange change : changed.services()) {
      String arn = change.after().service().serviceArn();
      List<ServiceEventDetail> details = ServiceEventDetail.of(change);
      for (int i = 0; i < details.size(); i++) {
        ServiceEventDetail detail = details.get(i);
        lines.add(line(event(detail.detailType(), arn, changed.order(), now, detail).numbered(i)));
      }
    }
    return lines;
  }

  /** The same with the events of jobs, for the clusters that a caller {@code reads}. */
  public List<String> of(Transition transition, Predicate<String> reads, Moment now) {
    List<String> lines = new ArrayList<>(of(readable(transition.changed(), reads), now));
    JobRuns.PROVIDER.stream()
        .flatMap(jobs -> jobs.events(transition, realm).stream())
        .filter(job -> reads.test(Cluster.nameIn(job.path("clusterArn").asString())))
        .forEach(job ->
            lines.add(
                line(
                    event(
                        JOB,
                        job.path("jobArn").asString(),
                        transition.changed().order(),
                        now,
                        job))));
    return lines;
  }

  private static Changed readable(Changed all, Predicate<String> reads) {
    return new Changed(
        all.order(),
        all.tasks().stream().filter(task -> reads.test(task.clusterName())).toList(),
        all.instances().stream().filter(state -> reads.test(state.cluster())).toList(),
        all.services().stream()
            .filter(change -> reads.test(change.after().service().clusterName()))
            .toList(),
        all.unplaced().stream().filter(task -> reads.test(task.clusterName())).toList());
  }

  private Event event(String type, String arn, long order, Moment now, Object detail) {
    return new Event(
        "0",
        TaskTemplate.id(arn, Math.toIntExact(order & Integer.MAX_VALUE)),
        type,
        type.equals(JOB) ? "aws.batch" : "aws.ecs",
        realm.account(),
        now,
        realm.region(),
        List.of(arn),
        order,
        detail);
  }

  private String line(Event event) {
    return MAPPER.writeValueAsString(
        switch (format) {
          case CLOUDWATCH -> event;
          case CLOUDEVENTS -> CloudEvent.of(event);
        });
  }
}
