package dev.ordinal.engine.capacity;

import dev.ordinal.manager.capacity.MachinePool;
import dev.ordinal.manager.capacity.PoolMachine;
import dev.ordinal.manager.capacity.PoolState;
import dev.ordinal.manager.model.ManagedScaling;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A pool, as one plan sees it.
 *
 * @param scaling null: its cluster does not have its capacity provider, so it shrinks to nothing
 * @param hasLevel whether the feature level of clusters allows pools
 * @param fresh a new machine, with its daemons
 */
public record PoolView(
    PoolState state,
    @Nullable ManagedScaling scaling,
    boolean hasLevel,
    Instance fresh,
    List<Member> members) {

  public PoolView {
    members = List.copyOf(members);
  }

  public MachinePool pool() {
    return state.pool();
  }

  public String provider() {
    return pool().provider();
  }

  /** Returns why it creates no machine at all, as a clause. */
  public Optional<String> whyOff() {
    if (!state.configured()) {
      return Optional.of(
          "the server that scales has no valid file providers/%s.conf".formatted(provider()));
    } else if (!hasLevel) {
      return Optional.of("pools need the feature level 0.10; see 'ordinal cluster versions'");
    } else if (scaling == null) {
      return Optional.of(
          "the cluster %s lacks this provider; add it with PutClusterCapacityProviders"
              .formatted(pool().cluster()));
    }
    return scaling.isEnabled()
        ? Optional.empty()
        : Optional.of("its managedScaling is not ENABLED");
  }

  /** Returns how many more machines its maximum allows. */
  int headroom() {
    return Math.max(0, pool().max() - count(each -> each.machine().mayExist()));
  }

  int booting() {
    return count(each -> each.isIn(PoolMachine.Phase.BOOTING));
  }

  int count(Predicate<Member> which) {
    return (int) members.stream().filter(which).count();
  }

  /**
   * Whether it creates nothing now, because it pauses after a failure or tries a single machine.
   */
  boolean isHeldBack(Moment now) {
    PoolState.Trouble trouble = state.trouble();
    return trouble != null && (booting() > 0 || trouble.pausedUntil().millis() > now.millis());
  }
}
