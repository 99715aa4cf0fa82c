package dev.ordinal.client.internal.call;

import dev.ordinal.client.OrdinalException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the redirects of one call keep leading to another store. Waiting for the call's
 * timeout would not mend that.
 */
public final class Detours {
  /** A dead leader's address may be given away, but an election ends such redirects sooner. */
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private @Nullable String leader;
  private int count;
  private long sinceNanos;

  void redirected(@Nullable String to) {
    if (to != null && !to.equals(leader)) {
      leader = to;
      count = 0;
    }
  }

  /**
   * Another store has refused the call at {@code address}. Returns whether to give up.
   *
   * @param known how many addresses take turns. Each gets one, since it may be the leader's alias.
   */
  boolean areEndless(String address, int known, long nowNanos) {
    if (!address.equals(leader)) {
      return false;
    }
    if (count++ == 0) {
      sinceNanos = nowNanos;
    }
    return count > known && nowNanos - sinceNanos >= PATIENCE_NANOS;
  }

  /** The failure of a call that has given up after {@code refusal}. */
  static OrdinalException failure(OrdinalException refusal) {
    String text = "the leader cannot be reached: " + refusal.getMessage();
    return new OrdinalException(OrdinalException.Kind.UNAVAILABLE, text, new Endless());
  }

  public static boolean caused(OrdinalException failure) {
    return failure.getCause() instanceof Endless;
  }

  private static final class Endless extends Exception {
    private static final long serialVersionUID = 1L;

    Endless() {
      super("every redirect has led to another store", null, false, false);
    }
  }
}
