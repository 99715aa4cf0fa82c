package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Ledger.Moment;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A model of Kubernetes and of any number of webhooks, on a real store. Each activity is a chain of
 * steps, which the seed interleaves. A chain may end at any step, as when its process is killed.
 */
final class Interleaving {
  private static final Amounts CAPACITY = Amounts.parse("cpu=5 pods=3");

  private static final Standing USUAL =
      new Standing(0, "one", "", false, false, Amounts.NONE, false);

  /** Only this node changes its size, leaves, and gets pods without an admission. */
  private static final String UNSTEADY = "c";

  private static final List<String> NODES = List.of("a", "b", UNSTEADY);
  private static final List<PodName> NAMES =
      Stream.of("p", "p1", "q").map(name -> new PodName("test", name)).toList();
  private static final List<Subject> SUBJECTS =
      Stream.<Subject>concat(NODES.stream().map(NodeName::new), NAMES.stream()).toList();

  private final OrdinalClient client;
  private final String prefix;
  private final Random random;
  private final boolean trustsCaches;

  /** Each state that Kubernetes and the store have had. A cache has any of them. */
  private final List<Map<Subject, Observation>> clusters = new ArrayList<>();

  private final List<Ledger> ledgers = new ArrayList<>();
  private final List<Runnable> steps = new ArrayList<>();

  /** Admitted requests that the API server has yet to carry out. */
  private final List<Runnable> admitted = new ArrayList<>();

  private final Set<String> unadmittedUids = new HashSet<>();
  private final Mirror mirror;
  private Moment lapsed = Moment.NONE;
  private int ids;
  private int carriedOut;

  /** {@code trustsCaches} plants a bug: corrections do not read from the API server. */
  Interleaving(OrdinalClient client, String prefix, long seed, boolean trustsCaches) {
    this.client = client;
    this.prefix = prefix;
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.trustsCaches = trustsCaches;
    this.mirror = client.mirror(List.of(Key.of(prefix)));
  }

  /** Returns how many admitted requests took effect. */
  int run(int stepCount) {
    try (mirror) {
      ledgers.add(new Ledger(prefix, "own", mirror.awaitCurrent().join()));
      clusters.add(Map.of());
      NODES.forEach(node -> change(new NodeState(new NodeName(node), CAPACITY, Set.of(), true)));
      for (int i = 0; i < stepCount; i++) {
        step();
        checkSafety();
      }
      settle();
      checkEquality();
      return carriedOut;
    }
  }

  private void step() {
    int dice = random.nextInt(200);
    if (dice < 75) {
      resume(steps);
    } else if (dice < 90) {
      resume(admitted);
    } else if (dice < 110) {
      withPod(stale(clusters), this::bind);
    } else if (dice < 130) {
      withPod(stale(clusters), this::resize);
    } else if (dice < 145) {
      create();
    } else if (dice < 150) {
      withPod(cluster(), this::end);
    } else if (dice < 152) {
      changeNode();
    } else if (dice < 155) {
      letTimePass();
    } else if (dice == 155 && random.nextBoolean()) {
      commit(Transaction.blind().deleteRange(KeyRange.prefix(prefix)).build());
    } else if (ledger().isReady()) {
      correct(pick(SUBJECTS));
    } else {
      fill();
    }
  }

  private void resume(List<Runnable> waiting) {
    if (!waiting.isEmpty()) {
      Runnable next = waiting.remove(random.nextInt(waiting.size()));
      if (random.nextInt(10) > 0) {
        next.run();
      }
    }
  }

  private void bind(PodState cached) {
    String node = pick(NODES);
    if (!cached.isBound()) {
      request(
          Charge.on(node, cached),
          () -> update(cached, now -> now.isBound() ? now : with(now, node, now.request())));
    }
  }

  private void resize(PodState old) {
    Amounts size = size();
    Runnable write =
        () ->
            update(old, now -> now.version() == old.version() ? with(now, now.node(), size) : now);
    if (old.request().covers(size)) {
      admitted.add(write);
    } else {
      request(Charge.resizing(old, size), write);
    }
  }

  private void create() {
    String node = random.nextInt(3) == 0 ? pick(NODES) : "";
    PodState pod = new PodState(pick(NAMES), "uid" + ++ids, 0, node, size(), true, false, USUAL);
    Runnable write =
        () -> {
          if (!cluster().containsKey(pod.subject())) {
            change(with(pod, node, pod.request()));
          }
        };
    if (node.equals(UNSTEADY) && random.nextBoolean()) {
      unadmittedUids.add(pod.uid());
      write.run();
    } else if (node.isEmpty()) {
      write.run();
    } else {
      request(Charge.creating(pod), write);
    }
  }

  private void end(PodState pod) {
    change(
        pod.isActive() && random.nextInt(4) == 0
            ? new PodState(
                pod.subject(),
                pod.uid(),
                version(),
                pod.node(),
                pod.request(),
                false,
                pod.isModified(),
                USUAL)
            : new Missing(pod.subject()));
  }

  private void changeNode() {
    NodeName node = new NodeName(UNSTEADY);
    change(random.nextBoolean() ? new Missing(node) : new NodeState(node, size(), Set.of(), true));
  }

  private void request(Charge claim, Runnable write) {
    Ledger ledger = stale(ledgers);
    if (!ledger.isReady()) {
      return;
    }
    Admission admission = new Admission(ledger, claim);
    steps.add(() -> {
      Optional<String> dryRun = new Admission(ledger(), claim).objection();
      Outcome outcome = commit(admission.transaction());
      if (outcome.isCommitted() || outcome.poolRefusal(0).isPresent()) {
        assertThat(outcome.isCommitted()).as("dry run: %s", dryRun).isEqualTo(dryRun.isEmpty());
      }
      if (outcome.isCommitted()) {
        admitted.add(write);
      }
    });
  }

  private void correct(Subject subject) {
    Correction correction = new Correction(stale(ledgers), lapsed);
    steps.add(() ->
        correction
            .transaction(seen(trustsCaches ? stale(clusters) : cluster(), subject))
            .ifPresent(change -> steps.add(() -> commit(change))));
  }

  private void fill() {
    Ledger ledger = ledger();
    if (!ledger.isOwn()) {
      commit(ledger.take());
    } else if (!ledger.hasEpoch()) {
      Transaction begin = ledger.beginEpoch("id" + ++ids);
      steps.add(() -> commit(begin));
    } else if (ledger.isFillingSince(lapsed)) {
      steps.add(() -> {
        correctAll();
        steps.add(() -> commit(ledger.markReady()));
      });
    } else if (random.nextBoolean()) {
      letTimePass();
    }
  }

  private void correctAll() {
    for (Subject subject : SUBJECTS) {
      new Correction(ledger(), lapsed)
          .transaction(seen(cluster(), subject))
          .ifPresent(this::commit);
    }
  }

  /** The API server gives up on the requests admitted so far. The webhooks notice that later. */
  private void letTimePass() {
    Moment now = ledger().moment();
    List<Runnable> earlier = List.copyOf(admitted);
    steps.add(() -> {
      admitted.removeAll(earlier);
      lapsed = now;
    });
  }

  private void settle() {
    if (!ledger().hasEpoch()) {
      commit(ledger().take());
      commit(ledger().beginEpoch("last"));
    }
    lapsed = ledger().moment();
    correctAll();
    // The pool of a node that has left goes after its pods.
    correctAll();
  }

  private void checkSafety() {
    for (String node : List.of("a", "b")) {
      assertThat(CAPACITY.covers(load(node))).as("%s has %s", node, load(node)).isTrue();
    }
    if (ledger().isReady()) {
      assertThat(running().filter(pod -> !unadmittedUids.contains(pod.uid())))
          .as("each admitted pod is charged")
          .allMatch(pod ->
              charges(pod.subject())
                  .filter(each -> each.uid().equals(pod.uid()) && each.node().equals(pod.node()))
                  .anyMatch(each -> each.amounts().covers(pod.request())));
    }
  }

  private void checkEquality() {
    assertThat(NAMES.stream().flatMap(this::charges).filter(Charge::hasNode))
        .containsExactlyInAnyOrderElementsOf(running().map(p -> Charge.on(p.node(), p)).toList());
    for (Observation seen : cluster().values()) {
      if (seen instanceof PodState pod && pod.isActive() && pod.isModified() && !pod.isBound()) {
        assertThat(charges(pod.subject())).as("size for stale caches").contains(Charge.on("", pod));
      }
    }
    for (String node : NODES) {
      Amounts capacity =
          seen(cluster(), new NodeName(node)) instanceof NodeState now
              ? now.allocatable()
              : Amounts.NONE;
      List<Amounts> expected = List.of(capacity, load(node));
      assertThat(ledger().pool(node).map(pool -> List.of(pool.capacity(), pool.used())))
          .isEqualTo(
              Optional.of(expected).filter(e -> !e.equals(List.of(Amounts.NONE, Amounts.NONE))));
    }
  }

  private Stream<Charge> charges(PodName name) {
    return ledger().entries(name).stream().map(Ledger.Entry::charge);
  }

  private Stream<PodState> running() {
    return cluster().values().stream()
        .filter(PodState.class::isInstance)
        .map(PodState.class::cast)
        .filter(pod -> pod.isBound() && pod.isActive());
  }

  private Amounts load(String node) {
    List<PodState> pods = running().filter(pod -> pod.node().equals(node)).toList();
    long cpu = pods.stream().mapToLong(pod -> pod.request().get("cpu")).sum();
    return Amounts.of("cpu", cpu).and("pods", pods.size());
  }

  private Outcome commit(Transaction transaction) {
    Outcome outcome = client.commit(transaction);
    assertThat(outcome).isInstanceOfAny(Outcome.Committed.class, Outcome.Refused.class);
    if (outcome.isCommitted()) {
      ledgers.add(new Ledger(prefix, "own", mirror.awaitCurrent().join()));
    }
    return outcome;
  }

  private void update(PodState target, UnaryOperator<PodState> edit) {
    if (cluster().get(target.subject()) instanceof PodState now && now.uid().equals(target.uid())) {
      PodState edited = edit.apply(now);
      if (!edited.equals(now)) {
        carriedOut++;
        change(edited);
      }
    }
  }

  private void change(Observation now) {
    Map<Subject, Observation> next = new LinkedHashMap<>(cluster());
    next.put(now.subject(), now);
    next.values().removeIf(Missing.class::isInstance);
    clusters.add(next);
  }

  private PodState with(PodState pod, String node, Amounts request) {
    boolean isModified = pod.isModified() || !request.equals(pod.request());
    return new PodState(
        pod.subject(), pod.uid(), version(), node, request, pod.isActive(), isModified, USUAL);
  }

  private void withPod(Map<Subject, Observation> cluster, Consumer<PodState> action) {
    if (cluster.get(pick(NAMES)) instanceof PodState pod) {
      action.accept(pod);
    }
  }

  private static Observation seen(Map<Subject, Observation> cluster, Subject subject) {
    return cluster.getOrDefault(subject, new Missing(subject));
  }

  private long version() {
    return clusters.size();
  }

  private Amounts size() {
    return Amounts.of("cpu", 1 + random.nextInt(4)).and("pods", 1);
  }

  private Map<Subject, Observation> cluster() {
    return clusters.getLast();
  }

  private Ledger ledger() {
    return ledgers.getLast();
  }

  private <T> T stale(List<T> states) {
    int behind = random.nextInt(3) > 0 ? 0 : random.nextInt(Math.min(8, states.size()));
    return states.get(states.size() - 1 - behind);
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
