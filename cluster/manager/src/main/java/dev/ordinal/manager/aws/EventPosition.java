package dev.ordinal.manager.aws;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an event is in the journal. Its text is the receipt handle of the message.
 *
 * @param index among all events of its transaction, from 0
 */
record EventPosition(long order, int index) implements Comparable<EventPosition> {
  private static final Pattern HANDLE = Pattern.compile("(\\d{1,18})-(\\d{1,9})");
  private static final Comparator<EventPosition> ORDER =
      Comparator.comparingLong(EventPosition::order).thenComparingInt(EventPosition::index);

  /** The first position after this transaction. */
  static EventPosition after(long order) {
    return new EventPosition(order + 1, 0);
  }

  static EventPosition parse(String handle) {
    Matcher parts = HANDLE.matcher(handle);
    if (!parts.matches()) {
      throw new AwsException(
          "ReceiptHandleIsInvalid", "'%s' is no receipt handle from ReceiveMessage.", handle);
    }
    return new EventPosition(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)));
  }

  String handle() {
    return order + "-" + index;
  }

  EventPosition next() {
    return new EventPosition(order, index + 1);
  }

  @Override
  public int compareTo(EventPosition other) {
    return ORDER.compare(this, other);
  }
}
