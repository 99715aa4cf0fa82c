package dev.ordinal.kubernetes.pod.seats;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Which store is the current one, and which pods hold its replicas.
 *
 * @param epoch the cluster ID of the store; empty before the first
 * @param founders the address of each seat when the epoch began
 * @param seats one for each replica, in the order of their node numbers
 */
public record Seating(String epoch, List<String> founders, List<Seat> seats) {
  public static final int SEATS = 3;

  public static final Seating EMPTY =
      new Seating("", List.of(), Collections.nCopies(SEATS, new Seat("", "", 0, false)));

  /**
   * The place of one replica.
   *
   * @param holder the ID of a process; empty if the seat is vacant
   * @param address the IP address of its present or last holder
   * @param beat rises whenever the holder writes
   * @param votes whether the holder's replica is a voter of the current epoch
   */
  public record Seat(String holder, String address, long beat, boolean votes) {
    boolean isVacant() {
      return holder.isEmpty();
    }

    Seat vacated() {
      return new Seat("", address, beat, false);
    }
  }

  public Seating {
    founders = List.copyOf(founders);
    seats = List.copyOf(seats);
    if (seats.size() != SEATS) {
      throw new IllegalArgumentException(
          "there are %d seats, not %d".formatted(seats.size(), SEATS));
    }
  }

  OptionalInt find(Predicate<Seat> wanted) {
    return IntStream.range(0, SEATS).filter(index -> wanted.test(seats.get(index))).findFirst();
  }

  long count(Predicate<Seat> wanted) {
    return seats.stream().filter(wanted).count();
  }

  List<String> addresses() {
    return seats.stream().map(Seat::address).toList();
  }

  Seating with(int index, Seat seat) {
    List<Seat> changed = new ArrayList<>(seats);
    changed.set(index, seat);
    return new Seating(epoch, founders, changed);
  }

  /** Makes all holders the founders of a new store. */
  Seating founding(String newEpoch) {
    List<Seat> voters =
        seats.stream()
            .map(seat -> new Seat(seat.holder(), seat.address(), seat.beat(), true))
            .toList();
    return new Seating(newEpoch, addresses(), voters);
  }
}
