package dev.ordinal.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.testkit.SimulatedCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A scheduler outlives the exceptions of its policy, and a simulation reports them. */
class FailingPolicyTest {
  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  enum Callback {
    WISHES,
    IS_AFFECTED_BY,
    CHOICE
  }

  /** Has a fault in one callback, the first time that it is called. */
  private static final class FaultyPolicy implements Policy {
    private final Callback faulty;
    private final Runnable fault;
    private boolean hasFailed;

    FaultyPolicy(Callback faulty, Runnable fault) {
      this.faulty = faulty;
      this.fault = fault;
    }

    private void enter(Callback callback) {
      if (callback == faulty && !hasFailed) {
        hasFailed = true;
        fault.run();
      }
    }

    @Override
    public List<Wish> wishes(Catalog seen) {
      enter(Callback.WISHES);
      Choice first =
          fitting -> {
            enter(Callback.CHOICE);
            return fitting.stream().findFirst();
          };
      return List.of(Wish.run("before", "work", first), Wish.run("after", "work", first));
    }

    @Override
    public boolean isAffectedBy(Touched change) {
      enter(Callback.IS_AFFECTED_BY);
      return true;
    }
  }

  @SuppressWarnings("unchecked")
  private static <T extends Throwable> void raise(Throwable failure) throws T {
    throw (T) failure;
  }

  @ParameterizedTest
  @EnumSource
  void aCheckedExceptionFailsOnePass(Callback callback) {
    assertThatItGoesOn(new FaultyPolicy(callback, () -> raise(new IOException("on purpose"))));
  }

  @ParameterizedTest
  @EnumSource
  void anInterruptDoesNotEndTheScheduler(Callback callback) {
    assertThatItGoesOn(new FaultyPolicy(callback, () -> Thread.currentThread().interrupt()));
  }

  private void assertThatItGoesOn(FaultyPolicy policy) {
    cluster.define("work", 1_024, 10);
    cluster.addInstances(1, 1_024, 100);
    cluster.schedule("own", policy).allowExceptions();
    cluster.advanceUntil(() -> policy.hasFailed);
    cluster.addInstances(1, 1_024, 100);
    cluster.advance(Duration.ofSeconds(10));
    assertThat(cluster.running()).hasSize(2);
  }

  @Test
  void aCheckedExceptionFailsASimulation() {
    Policy policy = new FaultyPolicy(Callback.WISHES, () -> raise(new IOException("on purpose")));
    assertThatThrownBy(
            () -> {
              cluster.schedule("own", policy);
              cluster.settle();
            })
        .hasStackTraceContaining("on purpose");
  }

  @Test
  void anAssertionInAListenerFailsASimulation() {
    cluster.store().listen(() -> raise(new AssertionError("on purpose")));
    assertThatThrownBy(cluster::settle).hasStackTraceContaining("on purpose");
  }
}
