package dev.ordinal.cli.verb;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.terminal.MomentArgument;
import java.time.Instant;
import java.util.Locale;

/** Finds and prints the moments of a store. */
public final class Moments {
  private Moments() {}

  /** A moment as commands print it, such as {@code order ID 1,042 (2026-12-27T13:03:00.250Z)}. */
  static String text(StoreMoment moment) {
    return String.format(Locale.ROOT, "order ID %,d", moment.order().value())
        + moment.time().map(time -> " (" + MomentArgument.text(time) + ")").orElse("");
  }

  /**
   * Finds a moment in the retained history of a store.
   *
   * @throws OrdinalException if it is not there; the message says why
   */
  public static StoreMoment find(MomentArgument moment, OrdinalClient client) {
    return switch (moment) {
      case MomentArgument.Latest() -> client.timeline().at(client.snapshot().order());
      case MomentArgument.AtOrder(long order) -> client.timeline().at(OrderId.of(order));
      case MomentArgument.AtTime(Instant time) -> client.timeline().at(time);
    };
  }
}
