package dev.ordinal.engine.capacity;

import com.google.common.collect.Maps;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.waiting.Rejection;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The new machines that one pool offers to a {@link DemandPacking}. */
final class PoolSupply {
  /** A machine that has joined gets this long to find its network and its file systems. */
  private static final long SETTLING_SECONDS = 60;

  /** If an older machine lacks those, that says nothing about a new one. */
  private static final long YOUTH_SECONDS = 300;

  private static final long MISFIT_SECONDS = 3_600;
  private static final int MISFITS_MAX = 100;

  private final PoolView view;
  private final Moment now;
  private final SortedMap<String, Moment> misfits;

  /** The machines without work, which show what a new one is really like. */
  private final List<Instance> samples = new ArrayList<>();

  private int taken;

  PoolSupply(PoolView view, Moment now) {
    this.view = view;
    this.now = now;
    this.misfits =
        new TreeMap<>(
            Maps.filterValues(view.state().misfits(), until -> until.millis() > now.millis()));
  }

  PoolView view() {
    return view;
  }

  /** Returns the instance of a member as the packing should see it. */
  Instance expected(Member member, Instance real) {
    return isYounger(member, SETTLING_SECONDS) ? withFreshAttributes(real, _ -> true) : real;
  }

  /** Takes a member as a sample if it is one. Reservations must take nothing from its instance. */
  void sample(Member member, Instance real) {
    if (!member.seen().hasWork()
        && !member.seen().hasQuarantine()
        && real.takesTasks()
        && real.isAgentConnected()) {
      samples.add(
          isYounger(member, YOUTH_SECONDS)
              ? expected(member, real)
              : withFreshAttributes(real, Provided::isAttribute));
    }
  }

  private boolean isYounger(Member member, long seconds) {
    return PoolMachine.after(member.machine().since(), seconds).millis() > now.millis();
  }

  private Instance withFreshAttributes(Instance real, Predicate<String> which) {
    SortedMap<String, String> attributes = new TreeMap<>(real.attributes());
    attributes.putAll(Maps.filterKeys(view.fresh().attributes(), which::test));
    return new Instance(
        real.id(),
        real.takesTasks(),
        real.agent(),
        real.free(),
        attributes,
        real.groups(),
        real.gpuTasks());
  }

  /** Returns a new machine with this ID. */
  Instance fresh(String id) {
    Instance fresh = view.fresh();
    return new Instance(
        id,
        true,
        fresh.agent(),
        fresh.free(),
        fresh.attributes(),
        fresh.groups(),
        fresh.gpuTasks());
  }

  /** Returns up to so many further machines. They are not taken yet. */
  List<Instance> further(int count) {
    return IntStream.range(taken, Math.min(view.headroom(), taken + count))
        .mapToObj(number -> fresh(view.provider() + "#" + number))
        .toList();
  }

  void take() {
    taken++;
  }

  int taken() {
    return taken;
  }

  /** Returns why no number of new machines would help a shape, as a clause. */
  Optional<String> objection(Shape shape) {
    if (view.whyOff().isPresent()) {
      return view.whyOff();
    } else if (shape.gang().placeable(List.of(view.fresh())) == 0) {
      return Optional.of(
          "on a new machine, "
              + Rejection.of(view.fresh(), shape.need(), shape.rules())
                  .map(WaitWords::clause)
                  .orElse("the attribute %s is missing".formatted(shape.rules().sameAttribute())));
    }
    String kind = shape.need() + " " + shape.rules().queries();
    if (isMisfit(kind, shape, _ -> true)) {
      return Optional.of(
          "a new machine could not run such a task, because it differs from the pool's file");
    }
    return isMisfit(
            kind + shape.entitlement(), shape, each -> !shape.declined().contains(each.id()))
        ? Optional.of("its scheduler has declined the pool's idle machines for such a task")
        : Optional.empty();
  }

  /**
   * Whether no usable sample can run a shape, now or lately. Without that memory, such work would
   * make the pool create and delete machines for ever.
   */
  private boolean isMisfit(String kind, Shape shape, Predicate<Instance> isUsable) {
    String key = Integer.toHexString(kind.hashCode());
    if (samples.isEmpty() || misfits.containsKey(key)) {
      return misfits.containsKey(key);
    }
    boolean isNew = shape.gang().placeable(samples.stream().filter(isUsable).toList()) == 0;
    if (isNew && misfits.size() < MISFITS_MAX) {
      misfits.put(key, PoolMachine.after(now, MISFIT_SECONDS));
    }
    return isNew;
  }

  SortedMap<String, Moment> misfits() {
    return misfits;
  }
}
