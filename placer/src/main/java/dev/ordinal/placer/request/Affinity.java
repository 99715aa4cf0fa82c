package dev.ordinal.placer.request;

/**
 * Where the tasks of a gang may run, relative to each other. The label "" is the machine itself.
 */
public record Affinity(Kind kind, String label) {
  public static final Affinity NONE = new Affinity(Kind.NONE, "");

  /** What the values of the label must be. */
  public enum Kind {
    NONE,
    TOGETHER,
    APART
  }

  public Affinity {
    Selector.requireName("the label of a gang", label);
  }

  /** Empty, or words that follow a comma. */
  @Override
  public String toString() {
    return switch (kind) {
      case NONE -> "";
      case TOGETHER -> label.isEmpty() ? ", on one machine" : ", in one " + label;
      case APART -> ", each in another " + (label.isEmpty() ? "machine" : label);
    };
  }
}
