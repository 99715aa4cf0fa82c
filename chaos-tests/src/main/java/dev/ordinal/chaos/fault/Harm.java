package dev.ordinal.chaos.fault;

import java.io.IOException;

/**
 * The effect of a fault, until it is removed.
 *
 * @param what a text that names the affected nodes
 */
public record Harm(String what, Mending mending) {
  /** Removes the fault; returns whether it had an effect. */
  @FunctionalInterface
  public interface Mending {
    boolean mend() throws IOException, InterruptedException;
  }

  /** This and a later harm, which is removed first. Both must have an effect. */
  Harm and(Harm later) {
    return new Harm(
        what + ", and " + later.what,
        () -> {
          boolean hadEffect = later.mending.mend();
          return mending.mend() && hadEffect;
        });
  }

  /** Of a fault that always has an effect. */
  public static Harm certain(String what, Runnable removal) {
    return new Harm(
        what,
        () -> {
          removal.run();
          return true;
        });
  }
}
