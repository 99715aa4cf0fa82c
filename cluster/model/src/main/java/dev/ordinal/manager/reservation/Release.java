package dev.ordinal.manager.reservation;

import dev.ordinal.manager.attempt.Overruns;
import java.util.Comparator;
import java.util.List;

/** A task or reservation frees this slot at this time, by its time limit. */
public record Release(String id, Slot slot, long millis) {

  /**
   * Returns when these slots of one instance are free: 0 if they are already, and {@link
   * Overruns#NEVER} if the releases do not suffice. It changes {@code free}.
   */
  public static long whenFree(List<Slot> slots, FreeResources free, List<Release> releases) {
    if (free.hasFree(slots)) {
      return 0;
    }
    for (Release next :
        releases.stream().sorted(Comparator.comparingLong(Release::millis)).toList()) {
      free.release(next.slot);
      if (free.hasFree(slots)) {
        return next.millis;
      }
    }
    return Overruns.NEVER;
  }
}
