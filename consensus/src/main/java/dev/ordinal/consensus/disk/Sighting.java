package dev.ordinal.consensus.disk;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The most recent state in which a witness has seen another node's disk. A disk that returns in an
 * earlier state has forgotten votes that may have decided a slot, and must never vote again.
 *
 * <p>The boot count alone is not enough: a snapshot of a running disk starts with the next count,
 * exactly as the disk itself would after a crash. Only the write groups tell them apart.
 *
 * @param boot the disk's latest boot
 * @param group the highest write group that the disk has reported as durable
 */
public record Sighting(Boot boot, long group) {
  /** The sighting of a disk that has just started. */
  public static Sighting of(Boot boot) {
    return new Sighting(boot, Math.max(0, boot.foundGroup()));
  }

  /** The sighting after the same process has reported {@code durable}. */
  public Sighting reaching(long durable) {
    return durable > group ? new Sighting(boot, durable) : this;
  }

  /**
   * Why a disk with these recent {@code boots}, the current one last, cannot be the disk that was
   * seen. The result continues a sentence that begins with "node N", and is null if it can be.
   */
  public @Nullable String objectionTo(List<Boot> boots) {
    Boot now = boots.getLast();
    if (now.isSameAs(boot)) {
      return null;
    }
    if (now.boot() < boot.boot()) {
      return "runs on an older copy of its disk: its boot count is %d, but %d was already seen"
          .formatted(now.boot(), boot.boot());
    }
    if (isForgottenBy(boots)) {
      return "runs on a copy of its disk: another process already used boot count %d"
          .formatted(boot.boot());
    }
    Boot next = successorIn(boots);
    return next.foundGroup() == Boot.UNKNOWN || next.foundGroup() >= group
        ? null
        : "runs on an older copy of its disk: it started with %d log writes, but %d were durable"
            .formatted(next.foundGroup(), group);
  }

  /**
   * The boot after the one that was seen, or the oldest if the history does not reach that far.
   * Later ones may have written further groups, which would hide a loss.
   */
  private Boot successorIn(List<Boot> boots) {
    return boots.reversed().stream()
        .takeWhile(one -> !one.isSameAs(boot))
        .reduce(boots.getLast(), (_, earlier) -> earlier);
  }

  /** Whether the history reaches back to the boot that was seen, and does not contain it. */
  private boolean isForgottenBy(List<Boot> boots) {
    return boots.stream().anyMatch(one -> one.boot() <= boot.boot())
        && boots.stream().noneMatch(boot::isSameAs);
  }
}
