package dev.ordinal.console.cluster.page;

import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.common.Printable;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.cluster.source.ClusterMirror;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.console.cluster.source.Scene;
import dev.ordinal.console.cluster.view.Consequences;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.api.RequestSubjects;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.history.ChangedResources;
import dev.ordinal.manager.history.RefusalLog;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Scales services, stops tasks, and drains and activates instances. Each is an operation of the ECS
 * API, carried out by the same code as in a cluster manager.
 */
record ClusterActions(ClusterSources sources, RefusalLog refusals) {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterActions.class);

  /** The label of an action's transaction. Its caller is the console, so this names the viewer. */
  private static final String LABEL = "console";

  private record Action(Consequences consequences, String operation, Map<String, Object> body) {}

  ClusterActions(ClusterSources sources) {
    this(sources, new RefusalLog(sources.client()));
  }

  /** What the action would do. */
  Consequences consequences(ClusterRequest request) {
    return action(request).consequences();
  }

  /** Carries the action out, or throws. */
  void act(ClusterRequest request) {
    Action action = action(request);
    ClusterMirror mirror = sources.clusters();
    String arn =
        mirror.store().latest().cluster(request.required("cluster")).orElseThrow().clusterArn();
    // No action creates a cluster, so the limit of instances has no effect.
    ApiContext context =
        new ApiContext(
            mirror.store().labelling(LABEL, label(request.viewer())),
            Realm.of(arn).orElseThrow(),
            InstantSource.system(),
            1);
    String body = JsonMapper.shared().writeValueAsString(action.body());
    LOG.warn(
        "audit: {} asks the console for {} {}",
        Printable.of(request.viewer().identity()),
        action.operation(),
        Printable.line(body));
    ApiRequest call = new ApiRequest(UUID.randomUUID().toString(), "", 0, request.rights());
    String _ =
        refusals.serve(
            new Attribution(
                    context.store().client(),
                    call.token(),
                    request.viewer()::identity,
                    action.operation(),
                    ChangedResources::of)
                .about(() -> RequestSubjects.of(body)),
            () -> new EcsApi(context).answer(action.operation(), body, call));
    try {
      mirror.showPresent();
    } catch (EcsException reloading) {
      LOG.debug("the action is committed, and pages will show it later", reloading);
    }
  }

  private static String label(Viewer viewer) {
    return viewer.isAnonymous() ? "anonymous" : viewer.identity();
  }

  private Action action(ClusterRequest request) {
    String cluster = request.cluster(AccessRule.Right.WRITE);
    String id = request.required("id");
    Scene scene = sources.clusters().latest();
    return switch (request.required("action")) {
      case "scale" ->
          scale(scene, cluster, id, Service.checkedCount(request.requiredNumber("count")));
      case "stop" -> stop(scene.catalog(), cluster, id, request.viewer());
      case "drain" ->
          new Action(
              Consequences.ofDraining(scene.catalog(), instance(scene, cluster, id)),
              "UpdateContainerInstancesState",
              state(cluster, id, "DRAINING"));
      case "activate" ->
          new Action(
              Consequences.ofActivating(scene.catalog(), instance(scene, cluster, id)),
              "UpdateContainerInstancesState",
              state(cluster, id, "ACTIVE"));
      default ->
          throw new Denied(
              Denied.Reason.INVALID,
              "An action is scale, stop, drain or activate, not '%s'."
                  .formatted(request.text("action")));
    };
  }

  private static Action scale(Scene scene, String cluster, String service, long count) {
    return new Action(
        Consequences.ofScaling(WorkPages.line(scene, cluster, service), count),
        "UpdateService",
        Map.of("cluster", cluster, "service", service, "desiredCount", count));
  }

  private static Action stop(Catalog catalog, String cluster, String id, Viewer viewer) {
    Task task = catalog.task(cluster, id).orElseThrow(() -> Denied.missing("task", id)).value();
    String reason =
        "Stopped in the console" + (viewer.isAnonymous() ? "" : " by " + viewer.identity());
    return new Action(
        Consequences.ofStopping(task),
        "StopTask",
        Map.of("cluster", cluster, "task", id, "reason", reason));
  }

  private static InstanceState instance(Scene scene, String cluster, String id) {
    return scene
        .catalog()
        .instanceState(cluster, id)
        .orElseThrow(() -> Denied.missing("instance", id));
  }

  private static Map<String, Object> state(String cluster, String id, String status) {
    return Map.of("cluster", cluster, "containerInstances", List.of(id), "status", status);
  }
}
