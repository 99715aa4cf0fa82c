package dev.ordinal.batch.protocol;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.engine.preemption.plan.InstanceAllocations;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.proto.scheduler.v1.Ceiling;
import dev.ordinal.proto.scheduler.v1.Instance;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Need;
import dev.ordinal.proto.scheduler.v1.Place;
import dev.ordinal.proto.scheduler.v1.Room;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance.Intake;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Describes instances and jobs in the protocol. */
final class StateMessages {
  private static final double SECOND_MILLIS = 1_000;

  private StateMessages() {}

  static double seconds(long millis) {
    return millis / SECOND_MILLIS;
  }

  static Instance instance(InstanceAllocations host, Fleet fleet, Free usable) {
    var empty = host.empty();
    var present = fleet.instance(empty.id()).orElseThrow();
    return Instance.newBuilder()
        .setId(empty.id())
        .setOpen(
            present.takesTasks()
                && present.isAgentConnected()
                && present.agent().intake() != Intake.NONE)
        .setTotal(room(empty.free()))
        .setFree(room(present.free()))
        .setUsable(room(usable))
        .setGpuModel(empty.gpuModel())
        .putAllAttributes(
            Maps.filterKeys(empty.attributes(), name -> !name.contains("ecs.capability.")))
        .build();
  }

  private static Room room(Free free) {
    return Room.newBuilder()
        .setCpu(Ints.saturatedCast(free.cpu()))
        .setMemory(Ints.saturatedCast(free.memory()))
        .addAllGpus(Lists.transform(free.devices(), Gpu::freeMilli))
        .build();
  }

  static Job job(UnitStatus status, Fleet fleet, AttributeCoverage attributes) {
    JobUnit unit = status.unit();
    Job.Builder job =
        terms(unit.resolved(), attributes.covers(unit.resolved().need(), fleet))
            .setId(unit.id())
            .setIndex(unit.number())
            .setTasks(unit.tasks())
            .setPhase(Job.Phase.valueOf(status.phase().name()))
            .setStarts(unit.parts().getFirst().starts())
            .setAttainedSeconds(seconds(status.attainedMillis()));
    status.slots().forEach(slot -> job.addPlaces(place(slot, fleet)));
    if (status.phase() == UnitStatus.Phase.RUNNING) {
      job.setRunningSince(seconds(status.live().getFirst().createdAt().millis()));
    }
    return job.build();
  }

  static Job claimed(Job job, Collection<Reservation> held) {
    return job.toBuilder()
        .setClaimed(true)
        .addAllReservedInstances(
            held.stream()
                .filter(Reservation::waits)
                .flatMap(each -> each.instances().stream())
                .toList())
        .build();
  }

  /** Describes what all units of a job have in common. */
  private static Job.Builder terms(ResolvedJob resolved, boolean allHaveAttributes) {
    var row = resolved.job();
    var need = resolved.need();
    Rules rules = resolved.task().rules();
    Job.Builder job =
        Job.newBuilder()
            .setName(row.name())
            .setNeed(
                Need.newBuilder()
                    .setCpu(Ints.saturatedCast(need.cpu()))
                    .setMemory(Ints.saturatedCast(need.memory()))
                    .setGpus(need.gpus())
                    .setGpuMilli(need.gpu().milli())
                    .addAllGpuModels(need.gpu().models()))
            .setShare(row.request().share())
            .setPrecedence(row.entitlement().precedence())
            .setPriority(row.shownPriority())
            .setSubmittedAt(seconds(row.submittedAt().millis()))
            .setSequence(row.position())
            .setDistinctInstance(rules.distinctInstance())
            .setSameAttribute(Objects.requireNonNullElse(rules.sameAttribute(), ""))
            .setConstrained(
                !rules.queries().isEmpty() || !need.ports().isEmpty() || !allHaveAttributes);
    row.request().optionsOrNone().tags().forEach(tag -> job.putTags(tag.key(), tag.value()));
    Optional.ofNullable(row.request().limits())
        .map(TaskLimits::runSeconds)
        .map(Long::doubleValue)
        .ifPresent(job::setTimeLimitSeconds);
    if (row.request().deadlineSeconds() > 0) {
      job.setDeadline(seconds(row.deadlineMillis()));
    }
    return job;
  }

  private static Place place(Slot slot, Fleet fleet) {
    List<String> devices =
        fleet
            .instance(slot.instance())
            .map(host -> Lists.transform(host.free().devices(), Gpu::id))
            .orElse(List.of());
    return Place.newBuilder()
        .setInstance(slot.instance())
        .addAllGpus(slot.gpus().stream().filter(devices::contains).map(devices::indexOf).toList())
        .build();
  }

  static Ceiling ceiling(String share, Resources ceiling, Resources usedByOthers) {
    Ceiling.Builder message = Ceiling.newBuilder().setShare(share);
    for (Resources.Kind kind : Resources.Kind.values()) {
      double left = (double) Math.max(0, ceiling.get(kind) - usedByOthers.get(kind));
      if (ceiling.get(kind) < Resources.NO_LIMIT) {
        switch (kind) {
          case CPU -> message.setCpu(left);
          case MEMORY -> message.setMemory(left);
          case GPU -> message.setGpuMilli(left);
        }
      }
    }
    return message.build();
  }
}
