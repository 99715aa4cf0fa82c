package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/**
 * An address that events are posted to.
 *
 * @param url with http or https
 * @param secret signs the requests; null: they are not signed
 */
@Internal
public record Webhook(String name, String url, EventFormat format, @Nullable String secret) {
  /**
   * The position of the receiver.
   *
   * @param after everything through this order ID was acknowledged
   * @param gap the last events that it missed for good; null: none
   * @param trouble why delivery fails now; null: it does not
   */
  public record Progress(long after, @Nullable Gap gap, @Nullable Trouble trouble) {
    public static Progress from(long after) {
      return new Progress(after, null, null);
    }

    /** Everything through {@code order} was acknowledged. */
    public Progress through(long order) {
      return new Progress(order, gap, null);
    }

    /** Continues after {@code order}, as the store no longer has the events before it. */
    public Progress skippedTo(long order) {
      return new Progress(order, new Gap(after, order), trouble);
    }

    /** The receiver did not accept the next events. */
    public Progress refused(String why, Moment now) {
      Moment since = trouble == null ? now : trouble.since();
      return new Progress(after, gap, new Trouble(since, why));
    }
  }

  /** A range of order IDs whose events were not delivered. */
  public record Gap(long after, long through) {}

  /**
   * Why delivery fails.
   *
   * @param why the last reason
   */
  public record Trouble(Moment since, String why) {}
}
