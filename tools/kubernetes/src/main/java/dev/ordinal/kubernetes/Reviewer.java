package dev.ordinal.kubernetes;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.PoolDiagnosis;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Admission;
import dev.ordinal.kubernetes.plan.Charge;
import dev.ordinal.kubernetes.plan.Ledger;
import dev.ordinal.kubernetes.plan.Observation;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Resources;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Decides the requests that the API server sends for review, and commits their admissions. */
record Reviewer(Cluster cluster, Store store, Reconciler reconciler) {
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
    String resource = text(request, "/resource/resource") + "/" + text(request, "/subResource");
    return switch (text(request, "/operation") + " " + resource) {
      case "CREATE pods/binding", "CREATE bindings/" ->
          bind(text(request, "/namespace"), object, isDryRun);
      case "CREATE pods/" -> create(cluster.parsePod(object), isDryRun);
      case "UPDATE pods/resize" ->
          resize(cluster.parsePod(request.path("oldObject")), cluster.parsePod(object), isDryRun);
      default -> Optional.empty();
    };
  }

  private static String text(JsonNode json, String pointer) {
    return json.at(pointer).asString("");
  }

  private Optional<Denial> bind(String namespace, JsonNode binding, boolean isDryRun) {
    PodName name = new PodName(namespace, text(binding, "/metadata/name"));
    if (!name.isValid()) {
      return Optional.of(new Denial(404, "NotFound", name + " does not exist"));
    }
    String uid = text(binding, "/metadata/uid");
    Observation seen = cluster.cached(name);
    if (!(seen instanceof PodState cached && cached.uid().equals(uid))) {
      seen = cluster.read(name);
    }
    if (!(seen instanceof PodState pod)) {
      return Optional.of(new Denial(404, "NotFound", name + " does not exist"));
    }
    if (!uid.isEmpty() && !uid.equals(pod.uid())) {
      return Optional.of(new Denial(409, "Conflict", name + " was deleted and created again"));
    }
    if (pod.isBound()) {
      String message = "%s is already assigned to node %s".formatted(name, pod.node());
      return Optional.of(new Denial(409, "Conflict", message));
    }
    String node = text(binding, "/target/name");
    return new NodeName(node).isValid()
        ? admit(Charge.on(node, pod), isDryRun)
        : Optional.of(Denial.forbidden(Admission.unknown(node)));
  }

  /** A static pod runs whatever the answer is, so the reconciler records it. */
  private Optional<Denial> create(Pod created, boolean isDryRun) {
    PodState pod = PodState.of(created);
    Map<String, String> annotations = created.getMetadata().getAnnotations();
    if (!pod.isBound() || (annotations != null && annotations.containsKey(MIRROR))) {
      return Optional.empty();
    }
    // Each repetition has a new UID, and would be charged although it fails.
    PodName name = pod.subject();
    if (cluster.cached(name) instanceof PodState && cluster.read(name) instanceof PodState) {
      return Optional.of(new Denial(409, "AlreadyExists", name + " already exists"));
    }
    if (name.isValid() && store.cached().hasCharges(name)) {
      // An earlier pod of this name may just have been deleted, and must not count any more.
      reconciler.correct(name);
    }
    return admit(Charge.creating(pod), isDryRun);
  }

  private Optional<Denial> resize(Pod before, Pod after, boolean isDryRun) {
    PodState pod = PodState.of(before);
    Amounts size = Resources.resizedRequest(after);
    return !pod.isActive() || pod.request().covers(size)
        ? Optional.empty()
        : admit(Charge.resizing(pod, size), isDryRun);
  }

  private Optional<Denial> admit(Charge claim, boolean isDryRun) {
    if (!claim.isValid()) {
      return Optional.of(Denial.forbidden(claim.pod() + " has an invalid name, UID or node"));
    }
    Ledger ledger = ready(isDryRun ? store.current() : store.cached());
    if (!claim.node().isEmpty() && ledger.pool(claim.node()).isEmpty()) {
      // The node may just have joined.
      reconciler.correct(new NodeName(claim.node()));
      ledger = ready(store.current());
    }
    if (isDryRun) {
      return new Admission(ledger, claim).objection().map(Denial::forbidden);
    }
    for (int attempt = 0; attempt < Store.ATTEMPTS_MAX; attempt++) {
      Admission admission = new Admission(ledger, claim);
      Transaction change = admission.transaction();
      Outcome outcome = (attempt == 0 ? store.commitInBatch(change) : store.commit(change)).join();
      Optional<PoolDiagnosis> diagnosis = outcome.poolDiagnosis(0);
      if (diagnosis.isPresent() || !Store.isOutdated(outcome)) {
        return diagnosis.map(admission::explain).map(Denial::forbidden);
      }
      ledger = ready(store.current());
    }
    throw new IllegalStateException("too many requests for %s at once".formatted(claim.pod()));
  }

  private Ledger ready(Ledger ledger) {
    if (!reconciler.isReady() || !ledger.isReady()) {
      throw new IllegalStateException(reconciler.whyNotReady());
    }
    return ledger;
  }
}
