package dev.ordinal.cli.verb;

import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.terminal.MomentArgument;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Finds and prints the moments of a store. */
public final class Moments {
  private Moments() {}

  /** A moment as commands print it, such as {@code order ID 1,042 (2026-12-27T13:03:00.250Z)}. */
  static String text(StoreMoment moment) {
    return String.format(Locale.ROOT, "order ID %,d", moment.order().value())
        + moment.time().map(time -> " (" + MomentArgument.text(time) + ")").orElse("");
  }

  /**
   * Finds a moment in the retained history of a store. A store of version 0.2 or older has no
   * times, and finds only order IDs.
   *
   * @throws OrdinalException if it is not there; the message says why
   */
  public static StoreMoment find(MomentArgument moment, OrdinalClient client) {
    return switch (moment) {
      case MomentArgument.Latest() -> withTime(client.snapshot().order(), client);
      case MomentArgument.AtOrder(long order) -> withTime(OrderId.of(order), client);
      case MomentArgument.AtTime(Instant time) -> client.timeline().at(time);
    };
  }

  private static StoreMoment withTime(OrderId order, OrdinalClient client) {
    try {
      return client.timeline().at(order);
    } catch (OrdinalException failure) {
      if (failure.kind() != OrdinalException.Kind.INVALID) {
        throw failure;
      }
      return new StoreMoment(order, Optional.empty());
    }
  }
}
