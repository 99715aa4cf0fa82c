package dev.ordinal.testkit.reference.model;

/** The product has broken a promise. */
public final class Violation extends AssertionError {
  private static final long serialVersionUID = 1;

  /** The message with an X for each detail. It is equal for all violations of one promise. */
  public final String kind;

  Violation(String template, String message) {
    super(message);
    this.kind = template.replaceAll("%[sd]", "X");
  }
}
