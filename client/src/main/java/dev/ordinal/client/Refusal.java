package dev.ordinal.client;

import java.util.Optional;

/**
 * Why the store refused a group: the first check that failed, in the last alternative if there are
 * several.
 *
 * @param reason for programs
 * @param explanation for people; its wording may change
 */
public record Refusal(RefusalReason reason, String explanation) implements GroupOutcome {
  /** Whether a read is stale, so that a retry with new reads can succeed. */
  public boolean isConflict() {
    return reason instanceof RefusalReason.Conflict;
  }

  /** The key concerned; empty for a range, a lease or the whole journal. */
  public Optional<Key> key() {
    return reason instanceof RefusalReason.OnKey onKey
        ? Optional.of(onKey.key())
        : Optional.empty();
  }

  /** The explanation. */
  @Override
  public String toString() {
    return explanation;
  }
}
