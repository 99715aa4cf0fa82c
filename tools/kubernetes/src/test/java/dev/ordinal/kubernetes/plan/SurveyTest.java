package dev.ordinal.kubernetes.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import dev.ordinal.kubernetes.plan.Survey.Verdict;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One node with 4 CPUs, on a real store. */
class SurveyTest extends LedgerFixture {
  private static final NodeName NODE = new NodeName("n");
  private static final int CRITICAL = 2_000_000_000;

  private final Map<Subject, Observation> seen = new LinkedHashMap<>();

  @BeforeEach
  void addNode() {
    seen.clear();
    exists(
        new NodeState(
            NODE, Amounts.parse("cpu=4000 pods=9 a.io/gpu=1"), Set.of("a.io/dead"), true));
  }

  private static Amounts cpus(int count) {
    return Amounts.of("cpu", 1000L * count).and("pods", 1);
  }

  private static PodState pod(String name, String node, Amounts request, Standing standing) {
    return new PodState(new PodName("test", name), name, 7, node, request, true, false, standing);
  }

  private static PodState pod(String name, String node, int cpus, int priority) {
    return pod(
        name, node, cpus(cpus), new Standing(priority, "one", "", false, false, cpus(cpus), false));
  }

  private static PodState nominee(int cpus) {
    return pod(
        "urgent", "", cpus(cpus), new Standing(10, "two", "n", true, false, cpus(cpus), false));
  }

  private PodState exists(PodState pod) {
    exists((Observation) pod);
    return pod;
  }

  private void exists(Observation object) {
    seen.put(object.subject(), object);
    correct(new Correction(ledger(), Ledger.Moment.NONE), object);
  }

  private Verdict verdict(Charge claim, PodState pod) {
    return verdict(ledger(), claim, pod);
  }

  private Verdict verdict(Ledger ledger, Charge claim, PodState pod) {
    seen.putIfAbsent(pod.subject(), claim.isCreation() ? new Missing(pod.subject()) : pod);
    return new Survey(ledger, seen, claim, pod.standing()).verdict().orElseThrow();
  }

  private Verdict bind(PodState pod) {
    return verdict(Charge.on("n", pod), pod);
  }

  private Verdict create(PodState pod) {
    return verdict(Charge.creating(pod), pod);
  }

  private Verdict resize(PodState pod, int cpus) {
    return verdict(Charge.resizing(pod, cpus(cpus)), pod);
  }

  private boolean commits(Verdict verdict) {
    return verdict instanceof Verdict.Charged charged && commits(charged.transaction());
  }

  private static Duration patience(Verdict verdict) {
    return ((Verdict.Blocked) verdict).patience();
  }

  private void letTheHoldPass() {
    correctAll(ledger().moment());
  }

  private void correctAll(Ledger.Moment lapsed) {
    seen.values().forEach(each -> correct(new Correction(ledger(), lapsed), each));
  }

  private void assertThatItWaitsForTheHold(PodState pod) {
    correctAll(Ledger.Moment.NONE);
    assertThat(patience(bind(pod))).isEqualTo(Survey.PATIENCE_MAX);
    letTheHoldPass();
    assertThat(commits(bind(pod))).isTrue();
  }

  @Test
  void aPodThatDoesNotFitBesideRealPodsIsRefusedAtOnce() {
    exists(pod("a", "n", 3, 0));
    String reason = "node n has insufficient cpu: the pod requests 2, and other pods leave 1";
    assertThat(bind(pod("b", "", 2, 0))).isEqualTo(new Verdict.Blocked(reason, Duration.ZERO));
    assertThat(commits(bind(pod("c", "", 1, 0)))).isTrue();
  }

  @Test
  void thereIsNoVerdictWhileAHolderIsUnknown() {
    seen.remove(exists(pod("a", "n", 3, 0)).subject());
    PodState pod = exists(pod("b", "", 2, 0));
    assertThat(new Survey(ledger(), seen, Charge.on("n", pod), pod.standing()).verdict()).isEmpty();
  }

  @Test
  void boundPodsAloneRefuseAPodWhileTheLedgerKeepsChanging() {
    PodState unrecorded = pod("a", "n", 3, 0);
    seen.put(unrecorded.subject(), unrecorded);
    PodState large = exists(pod("b", "", 2, 0));
    PodState small = exists(pod("c", "", 1, 0));
    PodState created = pod("d", "n", 2, 0);
    PodState critical = pod("e", "n", 2, CRITICAL);
    Residents residents = new Residents(seen);

    assertThat(residents.objection(Charge.on("n", large), large.standing()))
        .hasValue("node n has insufficient cpu: the pod requests 2, and other pods leave 1");
    assertThat(residents.objection(Charge.creating(created), created.standing())).isPresent();
    assertThat(residents.objection(Charge.on("n", small), small.standing())).isEmpty();
    assertThat(residents.objection(Charge.creating(critical), critical.standing())).isEmpty();
    assertThat(residents.objection(Charge.resizing(unrecorded, cpus(4)), unrecorded.standing()))
        .isEmpty();
  }

  @Test
  void aBindingUnderWayKeepsItsCapacity() {
    assertThat(commits(bind(pod("a", "", 3, 0)))).isTrue();
    correctAll(Ledger.Moment.NONE);
    assertThat(patience(bind(pod("b", "", 2, 0)))).isZero();
  }

  @Test
  void aRetriedBindingKeepsItsCapacityForTheWholeHold() {
    assertThat(commits(bind(pod("a", "", 3, 0)))).isTrue();
    exists(pod("a", "", cpus(3), new Standing(0, "one", "", true, false, cpus(3), false)));
    assertThatItWaitsForTheHold(pod("b", "", 2, 0));
  }

  @Test
  void aBindingThatCanNoLongerTakeEffectIsFreedAtOnce() {
    Standing terminating = new Standing(0, "one", "", false, true, cpus(3), false);
    for (Observation end :
        List.of(
            pod("a", "elsewhere", 3, 0),
            pod("b", "", cpus(3), terminating),
            new Missing(new PodName("test", "c")))) {
      assertThat(commits(bind(pod(((PodName) end.subject()).name(), "", 3, 0)))).isTrue();
      exists(end);
      assertThat(ledger().pool("n").orElseThrow().allocations()).as("after %s", end).isZero();
    }
  }

  @Test
  void aCreationKeepsItsCapacityForTheWholeHold() {
    assertThat(commits(create(pod("a", "n", 3, 0)))).isTrue();
    assertThatItWaitsForTheHold(pod("b", "", 2, 0));
  }

  @Test
  void aResizeKeepsItsCapacityForTheWholeHold() {
    assertThat(commits(resize(exists(pod("a", "n", 1, 0)), 4))).isTrue();
    assertThatItWaitsForTheHold(pod("b", "", 3, 0));
  }

  @Test
  void aPodWaitsForTheKubeletsVerdictOnAResize() {
    exists(pod("a", "n", cpus(4), new Standing(0, "one", "", false, false, cpus(1), false)));
    assertThat(patience(bind(pod("b", "", 3, 0)))).isPositive();
  }

  @Test
  void aDeferredResizeKeepsPodsOutOnlyIfTheKubeletCanGrantItNow() {
    exists(pod("a", "n", cpus(3), new Standing(0, "one", "", false, false, cpus(1), true)));
    PodState neighbour = exists(pod("b", "n", 2, 0));
    Verdict first = bind(pod("c", "", 1, 0));
    Verdict second = bind(pod("d", "", 1, 0));
    assertThat(commits(first)).isTrue();
    assertThat(commits(second)).as("a pod that races with the first").isFalse();
    assertThat(bind(pod("d", "", 1, 0))).isInstanceOf(Verdict.Blocked.class);
    exists(new Missing(neighbour.subject()));
    assertThat(bind(pod("d", "", 1, 0))).isInstanceOf(Verdict.Blocked.class);
  }

  @Test
  void aBindingOfADeletedPodIsLeftToTheApiServer() {
    exists(pod("a", "n", 4, 0));
    PodState victim = pod("b", "", 1, 0);
    exists(new Missing(victim.subject()));
    assertThat(bind(victim)).isEqualTo(new Verdict.Unchecked());
  }

  @Test
  void aCreationDoesNotTakeWhatABindingHasWaitedFor() {
    assertThat(commits(create(pod("a", "n", 3, 0)))).isTrue();
    Verdict.Blocked waiting = (Verdict.Blocked) bind(pod("b", "", 2, 0));
    letTheHoldPass();
    Ledger before = ledgerAfter(waiting.meanwhile().orElseThrow());
    PodState next = pod("c", "n", 3, 0);
    assertThat(new Waiters(before, "n").precede(Charge.creating(next))).isTrue();
    assertThat(patience(verdict(before, Charge.creating(next), next))).isPositive();
    assertThat(commits(create(pod("d", "n", 2, 0)))).as("a pod that leaves enough").isTrue();
    assertThat(commits(bind(pod("b", "", 2, 0)))).isTrue();
    assertThat(new Waiters(ledger(), "n").needs()).isEmpty();
  }

  @Test
  void aBindingStopsWaitingOnceTheCreationHasTakenEffect() {
    PodState created = pod("a", "n", 3, 0);
    assertThat(commits(create(created))).isTrue();
    PodState pod = pod("b", "", 2, 0);
    Transaction join = ((Verdict.Blocked) bind(pod)).meanwhile().orElseThrow();
    exists(created);
    Verdict.Blocked refusal =
        (Verdict.Blocked) verdict(ledgerAfter(join), Charge.on("n", pod), pod);
    assertThat(refusal.patience()).isZero();
    assertThat(new Waiters(ledgerAfter(refusal.meanwhile().orElseThrow()), "n").needs()).isEmpty();
  }

  @Test
  void aResizeThatDoesNotFitIsLeftToTheKubelet() {
    exists(pod("a", "n", 2, 0));
    PodState pod = exists(pod("b", "n", 1, 0));
    assertThat(resize(pod, 5)).isEqualTo(new Verdict.Unchecked());
    assertThat(commits(resize(pod, 3))).isTrue();
  }

  @Test
  void aResizeDoesNotTakeWhatABindingWasPromised() {
    PodState pod = exists(pod("a", "n", 1, 0));
    assertThat(commits(bind(pod("b", "", 2, 0)))).isTrue();
    assertThat(resize(pod, 3)).isInstanceOf(Verdict.Blocked.class);
  }

  @Test
  void onlyResourcesThatTheNodeListsAreChecked() {
    Standing usual = pod("any", "", 1, 0).standing();
    assertThat(commits(bind(pod("a", "", cpus(1).and("a.io/unlisted", 5), usual)))).isTrue();
    for (String listed : Set.of("a.io/gpu", "a.io/dead", "hugepages-2Mi")) {
      assertThat(patience(bind(pod(listed, "", cpus(1).and(listed, 2), usual)))).isZero();
    }
  }

  @Test
  void aRecordedPodWithAnUnlistedResourceKeepsNobodyOut() {
    Amounts request = cpus(1).and("a.io/unlisted", 5);
    Standing standing = new Standing(0, "one", "", false, false, request, false);
    PodState first = exists(pod("a", "n", request, standing));
    assertThat(commits(bind(pod("b", "", request, standing)))).isTrue();
    assertThat(commits(verdict(Charge.resizing(first, request.and("cpu", 2000)), first))).isTrue();
  }

  @Test
  void aBindingIsJudgedByThePodsPresentRequest() {
    exists(pod("a", "n", 3, 0));
    exists(pod("b", "", 1, 0));
    assertThat(commits(bind(pod("b", "", 2, 0)))).isTrue();
  }

  @Test
  void theKubeletEvictsOnlyPodsOfLowerPriorityForACriticalPod() {
    exists(pod("a", "n", 2, 0));
    exists(pod("b", "n", 2, CRITICAL));
    assertThat(patience(create(pod("c", "n", 2, 1000)))).isZero();
    assertThat(patience(create(pod("d", "n", 3, CRITICAL)))).isZero();
    assertThat(commits(create(pod("e", "n", 2, CRITICAL)))).isTrue();
  }

  @Test
  void aNomineeKeepsItsNodeOnlyAgainstLowerPriorities() {
    exists(nominee(3));
    String reason =
        "node n has insufficient cpu: the pod requests 2, and other pods leave 1;"
            + " it is nominated for pod test/urgent";
    assertThat(bind(pod("a", "", 2, 9))).isEqualTo(new Verdict.Blocked(reason, Survey.PATIENCE));
    assertThat(commits(bind(pod("b", "", 2, 10)))).isTrue();
  }

  @Test
  void aSchedulerIsTrustedWithItsOwnNominationsOnlyWhenItBinds() {
    exists(nominee(3));
    Standing same = new Standing(0, "two", "", false, false, cpus(2), false);
    assertThat(create(pod("a", "n", cpus(2), same))).isInstanceOf(Verdict.Blocked.class);
    assertThat(commits(bind(pod("b", "", cpus(2), same)))).isTrue();
  }

  @Test
  void aNomineeLeavesWhatItDoesNotNeedAfterItsVictimsHaveEnded() {
    exists(pod("victim", "n", cpus(2), new Standing(0, "one", "", false, true, cpus(2), false)));
    exists(nominee(3));
    Verdict first = bind(pod("a", "", 1, 0));
    Verdict second = bind(pod("b", "", 1, 0));
    assertThat(commits(first)).isTrue();
    assertThat(commits(second)).as("a pod that races with the first").isFalse();
    assertThat(bind(pod("b", "", 1, 0))).isInstanceOf(Verdict.Blocked.class);
  }

  @Test
  void aNomineeThatIsBeingBoundCountsOnce() {
    assertThat(commits(bind(exists(nominee(3))))).isTrue();
    assertThat(commits(bind(pod("a", "", 1, 0)))).isTrue();
  }

  @Test
  void aNodeThatIsNotSharedIsNotChecked() {
    exists(new NodeState(NODE, cpus(1), Set.of(), false));
    assertThat(bind(pod("a", "", 2, 0))).isEqualTo(new Verdict.Unchecked());
  }
}
