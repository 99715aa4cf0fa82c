package dev.ordinal.server.auth;

import dev.ordinal.server.auth.IdentityQuotas.Fullest;
import dev.ordinal.server.auth.IdentityQuotas.Kind;
import java.time.Duration;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the identities whose shares are nearly full. The metrics name no identity, because their
 * port has no authentication. For one thread.
 */
public final class ShareWarnings {
  private static final Logger LOG = LoggerFactory.getLogger(ShareWarnings.class);

  /** As in the alert {@code OrdinalShareNearlyFull}. */
  private static final double NEARLY_FULL = 0.8;

  private static final long PERIOD_NANOS = Duration.ofMinutes(1).toNanos();

  private final Function<Kind, Fullest> shares;
  private long dueNanos = System.nanoTime();

  public ShareWarnings(Function<Kind, Fullest> shares) {
    this.shares = shares;
  }

  /** Logs at most one line a minute for each kind. */
  public void poll() {
    long now = System.nanoTime();
    if (now - dueNanos < 0) {
      return;
    }
    dueNanos = now + PERIOD_NANOS;
    for (Kind kind : Kind.values()) {
      Fullest fullest = shares.apply(kind);
      if (fullest.ratio() > NEARLY_FULL) {
        LOG.atWarn()
            .addKeyValue(
                "identity",
                fullest.identity().isEmpty() ? "(not connected here)" : fullest.identity())
            .addKeyValue("kind", kind.label())
            .addKeyValue("used", fullest.used())
            .addKeyValue("share", fullest.most())
            .log("a share is nearly full");
      }
    }
  }
}
