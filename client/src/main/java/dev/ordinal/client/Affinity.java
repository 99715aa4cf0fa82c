package dev.ordinal.client;

/**
 * Where the tasks of a gang may run, relative to each other. A machine without the label gets none
 * of them.
 *
 * @param isTogether whether all tasks have the same value of the label, or no two
 * @param label empty for the machine itself
 */
public record Affinity(boolean isTogether, String label) {
  /** All machines have the same value of {@code label}, such as the same zone. */
  public static Affinity together(String label) {
    return new Affinity(true, named(label, "sameMachine"));
  }

  /** No two tasks have machines with the same value of {@code label}, such as the same rack. */
  public static Affinity apart(String label) {
    return new Affinity(false, named(label, "differentMachines"));
  }

  /** All tasks share one machine. */
  public static Affinity sameMachine() {
    return new Affinity(true, "");
  }

  /** No two tasks share a machine. */
  public static Affinity differentMachines() {
    return new Affinity(false, "");
  }

  private static String named(String label, String alternative) {
    if (label.isEmpty()) {
      throw new IllegalArgumentException(
          "the label is empty; name one, or use Affinity.%s()".formatted(alternative));
    }
    return label;
  }
}
