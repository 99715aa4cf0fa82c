package dev.ordinal.manager.share;

import java.util.Objects;

/** What a task has added to the usage counters of a share. Its end refunds exactly this. */
public record Charge(String share, Resources amount) {
  public Charge {
    Objects.requireNonNull(share, "share");
    Objects.requireNonNull(amount, "amount");
  }
}
