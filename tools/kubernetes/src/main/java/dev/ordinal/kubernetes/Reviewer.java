package dev.ordinal.kubernetes;

import dev.ordinal.client.Amounts;
import dev.ordinal.kubernetes.plan.Admission;
import dev.ordinal.kubernetes.plan.Charge;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.ClaimState;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Resources;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Finds out what a request of the API server would take, and has that admitted. */
record Reviewer(Cluster cluster, Admitter admitter) {
  /** The kubelet's copy of a static pod has this annotation. */
  private static final String MIRROR = "kubernetes.io/config.mirror";

  /** The fields of Kubernetes' {@code Status}. */
  record Denial(int code, String reason, String message) {
    static Denial forbidden(String message) {
      return new Denial(403, "Forbidden", message);
    }
  }

  /**
   * Decides an {@code AdmissionRequest}; empty admits it.
   *
   * @throws RuntimeException if it cannot decide, so that the failure policy applies
   */
  Optional<Denial> review(JsonNode request) {
    boolean isDryRun = request.path("dryRun").asBoolean(false);
    JsonNode object = request.path("object");
    JsonNode old = request.path("oldObject");
    String resource = text(request, "/resource/resource") + "/" + text(request, "/subResource");
    return switch (text(request, "/operation") + " " + resource) {
      case "CREATE pods/binding", "CREATE bindings/" ->
          bind(text(request, "/namespace"), object, isDryRun);
      case "CREATE pods/" -> create(cluster.parse(object, Pod.class), isDryRun);
      case "UPDATE pods/resize" ->
          resize(cluster.parse(old, Pod.class), cluster.parse(object, Pod.class), isDryRun);
      case "UPDATE resourceclaims/status" -> allocate(old, object, isDryRun);
      default -> Optional.empty();
    };
  }

  private static String text(JsonNode json, String pointer) {
    return json.at(pointer).asString("");
  }

  private Optional<Denial> bind(String namespace, JsonNode binding, boolean isDryRun) {
    String node = text(binding, "/target/name");
    if (isUnshared(node)) {
      return Optional.empty();
    }
    PodName name = new PodName(namespace, text(binding, "/metadata/name"));
    if (!name.isValid()) {
      return Optional.of(new Denial(404, "NotFound", name + " does not exist"));
    }
    String uid = text(binding, "/metadata/uid");
    Observation seen = cluster.cached(name);
    if (!(seen instanceof PodState cached && cached.uid().equals(uid))) {
      seen = cluster.read(name);
    }
    if (!uid.isEmpty() && !(seen instanceof PodState pod && pod.awaitsBinding(uid))) {
      // This binding can never take effect, and the API server says why.
      return Optional.empty();
    }
    if (!(seen instanceof PodState pod)) {
      return Optional.of(new Denial(404, "NotFound", name + " does not exist"));
    }
    if (pod.isBound()) {
      String message = "%s is already assigned to node %s".formatted(name, pod.node());
      return Optional.of(new Denial(409, "Conflict", message));
    }
    return new NodeName(node).isValid()
        ? admit(Charge.on(node, pod), pod, isDryRun)
        : Optional.of(Denial.forbidden(Admission.unknown(node)));
  }

  /** A static pod runs whatever the answer is, so the reconciler records it. */
  private Optional<Denial> create(Pod created, boolean isDryRun) {
    PodState pod = PodState.of(created);
    Map<String, String> annotations = created.getMetadata().getAnnotations();
    boolean isStatic = annotations != null && annotations.containsKey(MIRROR);
    if (!pod.isBound() || isStatic || isUnshared(pod.node())) {
      return Optional.empty();
    }
    // Each repetition has a new UID, and would be charged although it fails.
    PodName name = pod.subject();
    if (cluster.cached(name) instanceof PodState && cluster.read(name) instanceof PodState) {
      return Optional.of(new Denial(409, "AlreadyExists", name + " already exists"));
    }
    return cluster
        .quotas(name)
        .objectionToCreating(created)
        .map(Denial::forbidden)
        .or(() -> admit(Charge.creating(pod), pod, isDryRun));
  }

  private Optional<Denial> resize(Pod before, Pod after, boolean isDryRun) {
    PodState pod = PodState.of(before);
    Amounts size = Resources.resizedRequest(after);
    if (!pod.isActive() || isUnshared(pod.node()) || pod.request().covers(size)) {
      return Optional.empty();
    }
    return cluster
        .quotas(pod.subject())
        .objectionToResizing(before, after)
        .map(Denial::forbidden)
        .or(() -> admit(Charge.resizing(pod, size), pod, isDryRun));
  }

  private boolean isUnshared(String node) {
    return cluster.cached(new NodeName(node)) instanceof NodeState state && !state.isShared();
  }

  private Optional<Denial> admit(Charge claim, PodState pod, boolean isDryRun) {
    return claim.isValid()
        ? admitter.admit(claim, pod.standing(), isDryRun).map(Denial::forbidden)
        : Optional.of(Denial.forbidden(claim.pod() + " has an invalid name, UID or node"));
  }

  private Optional<Denial> allocate(JsonNode old, JsonNode object, boolean isDryRun) {
    ClaimState before = ClaimState.of(cluster.parse(old, ResourceClaim.class));
    ClaimState after = ClaimState.of(cluster.parse(object, ResourceClaim.class));
    if (before.devices().containsAll(after.devices())) {
      return Optional.empty();
    }
    if (!before.isValid()) {
      return Optional.of(Denial.forbidden(before.subject() + " has an invalid name or UID"));
    }
    if (cluster.problem().isEmpty() && !cluster.followsClaims()) {
      throw new IllegalStateException(
          "Ordinal's webhook cannot list resourceclaims; grant it that right");
    }
    var wanted = new ClaimState(before.subject(), before.uid(), before.version(), after.devices());
    return admitter.admit(wanted, isDryRun).map(Denial::forbidden);
  }
}
