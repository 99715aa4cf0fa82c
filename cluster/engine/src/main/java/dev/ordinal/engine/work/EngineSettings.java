package dev.ordinal.engine.work;

/**
 * Says how the engine forms and sends transactions.
 *
 * @param batch the most tasks in a transaction. A larger item gets a transaction of its own, and an
 *     item without tasks counts as one task
 * @param alternatives the most instances that a task names; the store takes the first that has
 *     capacity
 * @param inFlight the most transactions whose outcome the local copy does not show yet
 * @param attemptsMax how often an item is sent at most
 * @param allOrNone whether one refused item refuses its whole transaction
 */
public record EngineSettings(
    int batch,
    int alternatives,
    int inFlight,
    int attemptsMax,
    Detection detection,
    boolean allOrNone) {
  /** Schedulers that want the same instance at the same time seldom want the same three. */
  public static final EngineSettings DEFAULT =
      new EngineSettings(100, 3, 4, 30, Detection.RESOURCE, false);

  /** These settings suit a scheduler that decides anew after a refusal. */
  public static final EngineSettings ONE_ATTEMPT =
      new EngineSettings(
          DEFAULT.batch, DEFAULT.alternatives, DEFAULT.inFlight, 1, DEFAULT.detection, false);

  /** Says which commits of others refuse a launch. */
  public enum Detection {
    /** A commit refuses it if it leaves too few resources. */
    RESOURCE,
    /** A commit refuses it if it changes the tasks of one of its instances. */
    INSTANCE,
    /** Every commit refuses it. Only one transaction is in flight. */
    JOURNAL
  }

  public EngineSettings {
    requirePositive("batch", batch);
    requirePositive("alternatives", alternatives);
    requirePositive("inFlight", inFlight);
    requirePositive("attemptsMax", attemptsMax);
  }

  private static void requirePositive(String name, int value) {
    if (value < 1) {
      throw new IllegalArgumentException("%s is at least 1, was %d".formatted(name, value));
    }
  }

  public int window() {
    return detection == Detection.JOURNAL ? 1 : inFlight;
  }
}
