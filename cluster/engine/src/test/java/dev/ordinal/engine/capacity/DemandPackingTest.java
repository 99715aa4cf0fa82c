package dev.ordinal.engine.capacity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.ManagedScaling;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What the one idle machine of a pool says about new ones. */
class DemandPackingTest {
  private static final String MOUNT = Provided.fileSystem("fs");
  private static final Need WHOLE =
      new Need(1_024, 1, List.of(), List.of(Provided.required(MOUNT)));
  private static final Moment JOINED = new Moment(0);
  private static final MachinePool POOL =
      new MachinePool(
          "spot",
          "default",
          0,
          9,
          new MachinePool.Size(1_024, 9, 0, true, new TreeMap<>()),
          60,
          60);

  private Reservations reservations = Reservations.NONE;
  private List<String> declined = List.of();
  private boolean hasQuarantine;
  private long ageSeconds = 100;

  private static Instance instance(int cpu, String mount) {
    return new Instance(
        "idle",
        true,
        new Instance.Agent(true, "1", "i-1", 0),
        new Free(cpu, 9, new TreeSet<>()),
        new TreeMap<>(Map.of(MOUNT, mount)),
        new TreeMap<>());
  }

  private UnmetDemand.Tasks waiting(String owner, Need need) {
    Rules rules = new Rules("", List.of(), false, List.of());
    return new UnmetDemand.Tasks(
        owner, new Shape(Entitlement.OF_JOB, need, rules, 1, Overruns.NEVER, declined), 1, false);
  }

  /** Packs the work of {@code job}, and that of {@code huge}, which fits nowhere. */
  private DemandPacking packBeside(Instance idle) {
    Member member =
        new Member(
            PoolMachine.booting(POOL, 1, JOINED).joined(idle.id(), JOINED),
            new Member.Sighting(idle.id(), true, true, false, false, false, hasQuarantine),
            null);
    return DemandPacking.of(
        new ClusterDemand(
            List.of(
                waiting("huge", new Need(2_048, 1, List.of(), List.of())), waiting("job", WHOLE)),
            List.of(idle),
            reservations,
            SharingPolicy.DEFAULT,
            _ -> Resources.NONE),
        List.of(
            new PoolView(
                PoolState.of(POOL, Optional.empty()),
                new ManagedScaling(true, 100, 1, 9),
                true,
                instance(1_024, "ready"),
                List.of(member))),
        PoolMachine.after(JOINED, ageSeconds));
  }

  @Test
  void aReservationSaysNothing() {
    reservations =
        Reservations.NONE.with(
            new Reservation(
                "id",
                "huge",
                Entitlement.OF_JOB,
                Reservation.Purpose.PREEMPTION,
                JOINED,
                Reservation.expiry(JOINED),
                Resources.of(WHOLE),
                List.of(Slot.of("idle", WHOLE, List.of())),
                List.of(),
                null));

    assertThat(packBeside(instance(1_024, "ready")).awaitedBy("job")).containsExactly("spot");
  }

  @Test
  void aMachineWithAQuarantineSaysNothing() {
    Instance reduced = instance(512, "ready");
    assertThat(packBeside(reduced).refusalsOf("job").get("spot")).contains("differs");

    hasQuarantine = true;
    assertThat(packBeside(reduced).awaitedBy("job")).containsExactly("spot");
  }

  @Test
  void aMissingMountCountsOnlyOnAYoungMachine() {
    Instance unmounted = instance(1_024, "unavailable");
    assertThat(packBeside(unmounted).refusalsOf("job").get("spot")).contains("differs");

    ageSeconds = 600;
    assertThat(packBeside(unmounted).awaitedBy("job")).containsExactly("spot");
  }

  @Test
  void workWhoseSchedulerDeclinesItGetsNoOther() {
    declined = List.of("idle");

    assertThat(packBeside(instance(1_024, "ready")).refusalsOf("job").get("spot"))
        .contains("its scheduler has declined");
  }
}
