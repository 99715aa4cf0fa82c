package dev.ordinal.manager.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason.NoPlace;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

class WaitReasonTest {
  private static final JsonMapper JSON = Times.MILLIS.mapper();
  private static final Need NEED = new Need(100, 100, List.of(), List.of());
  private static final Rules ANY = new Rules("g", List.of(), false, List.of());

  private static Instance instance(Free free) {
    return new Instance(
        "a", true, new Instance.Agent(true, "", "", 0), free, new TreeMap<>(), new TreeMap<>());
  }

  private static Instance free(long cpu, long memory) {
    return instance(new Free(cpu, memory, new TreeSet<>()));
  }

  private static NoPlace on(Instance... instances) {
    return NoPlace.of(List.of(instances), NEED, ANY);
  }

  @Test
  void aTeamsWorkOnPlainProcessesNamesTheRightThatItLacks() {
    Rejection plain = new Rejection(Obstacle.ATTRIBUTE, 1, 0, 0, List.of(Instance.CONTAINERS));
    NoPlace whenEmpty = new NoPlace(List.of(plain), null, 0, 0, 0, 1);

    assertThat(WaitWords.line(new WaitReason.NeverFits(whenEmpty)))
        .contains("Docker", "--use-host")
        .doesNotContain("Ask for less");
    assertThat(WaitWords.line(whenEmpty)).contains("Docker", "--use-host");
    assertThat(WaitWords.line(whenEmpty.withReserved(1))).doesNotContain("--use-host");
    Rejection small = new Rejection(Obstacle.MEMORY, 3, 64, 8, List.of());
    NoPlace mixed = new NoPlace(List.of(plain, small), null, 0, 0, 0, 1);
    assertThat(WaitWords.line(new WaitReason.NeverFits(mixed))).contains("Ask for less");
    assertThat(WaitWords.line(mixed)).doesNotContain("--use-host");
  }

  @Test
  void instancesAreCountedByTheirObstacle() {
    assertThat(
            WaitWords.sentences(
                on(free(1, 0), free(7, 0), free(100, 9)).withReserved(4).forGang(1, 3)))
        .containsExactly(
            "There is room for 1 of 3 tasks that must start together.",
            "On 2 instances, too little CPU is free: the task needs 100 units, and at most 7 are"
                + " free.",
            "On 1 instance, too little memory is free: the task needs 100 MiB, and at most 9 MiB"
                + " are free.",
            "On 4 instances, the room is reserved for other tasks.");
  }

  @Test
  void aConstraintComesBeforeRoomExceptInTheReasonOfEcs() {
    Rules rules =
        new Rules("g", List.of(InstanceQuery.parse("attribute:ssd exists")), false, List.of());
    NoPlace none = NoPlace.of(List.of(free(0, 0)), NEED, rules);

    assertThat(WaitWords.line(none)).endsWith("does not hold: attribute:ssd exists.");
    assertThat(none.closest()).isEqualTo(new NoPlace.Closest("a", Obstacle.CPU));
  }

  private static Waiting at(long millis, WaitReason reason) {
    return new Waiting("c", Waiting.Kind.WISH, "j", new Moment(millis), reason);
  }

  @Test
  void aNewObstacleIsWrittenAtOnceAndNewNumbersLater() {
    Waiting stored = at(0, on(free(1, 0)));

    assertThat(at(1, on(free(100, 0))).supersedes(stored)).isTrue();
    assertThat(at(1, on(free(2, 0))).supersedes(stored)).isFalse();
    assertThat(at(30_000, on(free(2, 0))).supersedes(stored)).isTrue();
    assertThat(at(30_000, stored.reason()).supersedes(stored)).isFalse();
  }

  @Test
  void everyReasonIsStoredUnderItsFixedName() {
    Map<String, WaitReason> reasons =
        Map.ofEntries(
            Map.entry("NoPlace", on(free(1, 0))),
            Map.entry("Behind", new WaitReason.Behind("j")),
            Map.entry(
                "NeverFits", new WaitReason.NeverFits(new NoPlace(List.of(), null, 0, 0, 1, 2))),
            Map.entry("Stopping", new WaitReason.Stopping(2)),
            Map.entry("Failing", new WaitReason.Failing()),
            Map.entry("DeploymentLimits", new WaitReason.DeploymentLimits()),
            Map.entry("Protected", new WaitReason.Protected()),
            Map.entry("NoAddress", new WaitReason.NoAddress("ip")),
            Map.entry("Invalid", new WaitReason.Invalid("?")),
            Map.entry("AtCeiling", new WaitReason.AtCeiling("a", Resources.Kind.GPU, 500)),
            Map.entry("Paused", new WaitReason.Paused("jobs")));

    assertThat(reasons).hasSameSizeAs(WaitReason.class.getPermittedSubclasses());
    reasons.forEach((name, reason) -> {
      String stored = JSON.writeValueAsString(at(0, reason));
      assertThat(JSON.readTree(stored).at("/reason/type").asString()).isEqualTo(name);
      assertThat(JSON.readValue(stored, Waiting.class)).isEqualTo(at(0, reason));
    });
  }

  @ParameterizedTest
  @EnumSource
  void anEventOfAnEarlierReleaseGetsItsSubject(Obstacle obstacle) {
    String message =
        "(service web) "
            + ServiceAction.UNPLACED.text()
            + EcsWords.sentence(new NoPlace.Closest("a", obstacle));

    assertThat(subject(Map.of("message", message)))
        .isEqualTo(new EventSubject(ServiceAction.UNPLACED, EcsWords.eventReason(obstacle), "a"));
  }

  @Test
  void aStoredSubjectDecidesEvenIfALaterReleaseWroteIt() {
    assertThat(subject(Map.of("message", Service.STEADY, "subject", Map.of("action", "LATER"))))
        .isEqualTo(EventSubject.of(ServiceAction.OTHER));
  }

  private static EventSubject subject(Map<String, Object> event) {
    return JSON.convertValue(event, Service.Event.class).subject();
  }

  @Test
  void aShareIsComparedWithOneDevice() {
    Free halves = new Free(0, 0, new TreeSet<>(), List.of(new Gpu("a", 400), new Gpu("b", 250)));
    Need need = new Need(0, 0, List.of(), List.of(), GpuNeed.share(500), List.of());

    assertThat(WaitWords.line(NoPlace.of(List.of(instance(halves)), need, ANY)))
        .endsWith("the task needs 0.5 of one GPU, and at most 0.4 of one is free.");
  }
}
