package dev.ordinal.manager.capacity;

import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A machine of a pool. Its record is written before the command that creates it starts, and is
 * deleted only after the command that deletes it has succeeded.
 *
 * @param name its name as a worker, which ends with its {@link #id}
 * @param since when it entered its phase
 * @param due when its phase calls for the next step; null: it has work
 * @param instance the ID of its container instance; null: its agent has never connected
 * @param failedDeletions in a row
 * @param deletions how often the command to delete it has succeeded
 */
public record PoolMachine(
    String name,
    String provider,
    String cluster,
    Phase phase,
    Moment since,
    @Nullable Moment due,
    @Nullable String instance,
    int failedDeletions,
    int deletions) {
  private static final int PREFIX_LENGTH_MAX = 40;
  private static final int ID_LENGTH = 8;

  /** The phases, in their usual order. Each says what happens when the machine is due. */
  public enum Phase {
    /** It is given up. */
    BOOTING,
    /** It has been idle for long enough to go. */
    READY,
    /** Its daemons are no longer waited for. */
    DRAINING,
    /** The command to delete it runs. */
    DELETING,
    /** It has never joined, and may yet come into being. So it is deleted once more. */
    DELETED;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns a machine that is about to be created. Its name follows from a random number. */
  public static PoolMachine booting(MachinePool pool, int random, Moment now) {
    return new PoolMachine(
        prefix(pool.provider()) + HexFormat.of().toHexDigits(random),
        pool.provider(),
        pool.cluster(),
        Phase.BOOTING,
        now,
        after(now, pool.bootSeconds()),
        null,
        0,
        0);
  }

  private static String prefix(String provider) {
    String plain =
        provider.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
    return (plain.isEmpty()
            ? "pool"
            : plain.substring(0, Math.min(plain.length(), PREFIX_LENGTH_MAX)))
        + "-";
  }

  /** Returns the moment this many seconds later. */
  public static Moment after(Moment start, long seconds) {
    return new Moment(start.millis() + Duration.ofSeconds(seconds).toMillis());
  }

  /** Whether {@link #booting} can have chosen its name. */
  public boolean hasOwnName() {
    return name.matches(prefix(provider) + "[0-9a-f]{" + ID_LENGTH + "}");
  }

  /** The random part of its name. */
  public String id() {
    return name.substring(Math.max(0, name.length() - ID_LENGTH));
  }

  /** Whether it counts towards the maximum of its pool. */
  public boolean mayExist() {
    return phase != Phase.DELETED;
  }

  public boolean hasComeDue(Moment now) {
    return due != null && due.millis() <= now.millis();
  }

  public PoolMachine entering(Phase next, Moment now, @Nullable Moment nextDue) {
    return new PoolMachine(name, provider, cluster, next, now, nextDue, instance, 0, deletions);
  }

  public PoolMachine dueAt(@Nullable Moment other) {
    return new PoolMachine(
        name, provider, cluster, phase, since, other, instance, failedDeletions, deletions);
  }

  /** Returns it as a working machine with this instance. */
  public PoolMachine joined(String id, Moment now) {
    return new PoolMachine(name, provider, cluster, Phase.READY, now, null, id, 0, 0);
  }

  public PoolMachine afterFailedDeletion(Moment retry) {
    return new PoolMachine(
        name, provider, cluster, phase, since, retry, instance, failedDeletions + 1, deletions);
  }

  public PoolMachine afterDeletion(Moment now, Moment again) {
    return new PoolMachine(
        name, provider, cluster, Phase.DELETED, now, again, instance, 0, deletions + 1);
  }
}
