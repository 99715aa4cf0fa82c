package dev.ordinal.kit;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.preemption.BlockedWork;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.manager.model.Entitlement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Applies {@link BlockedWork} to the wishes of a policy, and remembers how long they wait. */
final class WishPreemption {
  private final Engine engine;
  private final Scheduler.Identity self;
  private final Preemption preemption;
  private final BlockedWork<Wish.Run> blocked;

  /** Holds the time since which each blocked wish has waited. */
  private Map<String, Long> sinceMillis = Map.of();

  private record Terms(@Nullable String precedence, @Nullable String share) {}

  WishPreemption(Engine engine, Scheduler.Identity self) {
    this.engine = engine;
    this.self = self;
    this.preemption = engine.preemption(self.cluster());
    this.blocked = new BlockedWork<>(preemption, owner(""), Wish.Run::name);
  }

  /** Returns the owner of a wish's reservations. */
  String owner(String wish) {
    return self.group() + "/" + wish;
  }

  /** Begins a pass, and releases the reservations of all wishes but the {@code open} ones. */
  void begin(List<Wish.Run> open, Shares shares) {
    blocked.begin(preemption.reservations(), open, shares::has);
  }

  boolean holds(Wish.Run wish) {
    return blocked.holds(wish);
  }

  /** Notes a wish of which a task cannot start. */
  void lacksRoom(Wish.Run wish) {
    Map<String, String> tags = wish.spec().tags();
    blocked.lacksRoom(
        wish, new Terms(tags.get(Entitlement.PRECEDENCE_TAG), tags.get(Entitlement.SHARE_TAG)));
  }

  /** See {@link BlockedWork#reserve}. */
  boolean reserve(Function<Wish.Run, Optional<PreemptionRequest>> requests) {
    Map<String, Long> before = sinceMillis;
    long now = engine.clock().millis();
    sinceMillis = new HashMap<>();
    return blocked.reserve(
        wish -> sinceMillis.computeIfAbsent(wish.name(), name -> before.getOrDefault(name, now)),
        requests);
  }
}
