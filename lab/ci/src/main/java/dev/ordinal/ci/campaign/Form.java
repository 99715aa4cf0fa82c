package dev.ordinal.ci.campaign;

/** The short or the long form of a campaign. Each has its own line in the {@link Ledger}. */
public record Form(String campaign, boolean isLong) {
  String length() {
    return isLong ? "long" : "short";
  }

  @Override
  public String toString() {
    return campaign + " (" + length() + ")";
  }
}
