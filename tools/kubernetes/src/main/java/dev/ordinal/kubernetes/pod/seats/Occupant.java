package dev.ordinal.kubernetes.pod.seats;

import dev.ordinal.kubernetes.pod.seats.Seating.Seat;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One process's part in the protocol of this package. Times are nanoseconds of its own clock. */
public final class Occupant {
  /** How long a pod may admit after it has begun a write that succeeded. */
  public static final Duration TERM = Duration.ofSeconds(10);

  /** The margin allows for clocks that run at different rates. */
  static final Duration SILENCE_MAX = TERM.plusSeconds(2);

  /** A replica that is no voter with a leader for this long is replaced by an empty one. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  private final String id;
  private final String address;
  private final Supplier<String> epochs;
  private final Map<Integer, Sighting> sightings = new HashMap<>();
  private @Nullable Assignment assignment;
  private int assignments;
  private boolean votes;
  private long soundAt;

  private record Sighting(Seat seat, long since) {}

  /** The state of the replica of the latest {@link Assignment}. */
  public enum Condition {
    /** It is a voter, and knows a leader. */
    SOUND,
    UNSOUND,
    /** It has stopped, or never started. */
    FAILED
  }

  /**
   * A replica to run, on an empty directory.
   *
   * @param serial tells the assignments of one process apart
   * @param founds whether it is a first member of the store, or else replaces a lost one
   * @param addresses of all seats; empty for one that never had a holder
   */
  public record Assignment(
      int serial, String epoch, int node, boolean founds, List<String> addresses) {}

  /**
   * What to do, in this order.
   *
   * @param problem if present, stop admitting. Otherwise, a successful write begins a new term
   * @param replica replaces the running one if it differs
   * @param write what to write, unless it equals what was read
   */
  public record Step(Optional<String> problem, Optional<Assignment> replica, Seating write) {}

  /**
   * Neither {@code id} nor a result of {@code epochs} may ever be used again, so that a replica
   * which has forgotten its votes is never taken for a founder.
   */
  public Occupant(String id, String address, Supplier<String> epochs) {
    this.id = id;
    this.address = address;
    this.epochs = epochs;
  }

  /** Decides on {@code read}, which was returned before {@code now}. */
  public Step next(Seating read, Condition condition, long now) {
    Seating seating = withoutSilent(read, now);
    OptionalInt own = seating.find(seat -> seat.holder().equals(id));
    if (own.isEmpty()) {
      assignment = null;
      votes = false;
      return new Step(
          Optional.of("it waits for one of the store's three pods to end"),
          Optional.empty(),
          seated(seating));
    }
    int index = own.getAsInt();
    follow(seating, index, condition, now);
    Seating write =
        seating.with(index, new Seat(id, address, seating.seats().get(index).beat() + 1, votes));
    Optional<String> problem = votes ? Optional.empty() : Optional.of(whyNoVote(write));
    if (write.count(Seat::votes) == 0 && write.count(Seat::isVacant) == 0) {
      write = write.founding(epochs.get());
    }
    return new Step(problem, Optional.ofNullable(assignment), write);
  }

  /** The others may have been unable to write too, so their silence so far means nothing. */
  public void lostContact() {
    sightings.clear();
  }

  /** What to write after this process has stopped admitting for good. */
  public Seating leaving(Seating read) {
    OptionalInt own = read.find(seat -> seat.holder().equals(id));
    return own.isEmpty()
        ? read
        : read.with(own.getAsInt(), read.seats().get(own.getAsInt()).vacated());
  }

  private Seating withoutSilent(Seating read, long now) {
    Seating seating = read;
    for (int index = 0; index < Seating.SEATS; index++) {
      Seat seat = read.seats().get(index);
      Sighting last = sightings.get(index);
      if (last == null || !last.seat().equals(seat)) {
        sightings.put(index, new Sighting(seat, now));
      } else if (!seat.holder().equals(id) && now - last.since() >= SILENCE_MAX.toNanos()) {
        seating = seating.with(index, seat.vacated());
      }
    }
    return seating;
  }

  /** Two members cannot share an address, so a seat that has this one is the only choice. */
  private Seating seated(Seating seating) {
    int index =
        seating
            .find(seat -> seat.address().equals(address))
            .orElse(seating.find(Seat::isVacant).orElse(0));
    Seat seat = seating.seats().get(index);
    return seat.isVacant()
        ? seating.with(index, new Seat(id, address, seat.beat() + 1, false))
        : seating;
  }

  private void follow(Seating seating, int index, Condition condition, long now) {
    if (seating.epoch().isEmpty()) {
      assignment = null;
      votes = false;
    } else if (assignment == null || !assignment.epoch().equals(seating.epoch())) {
      // Only the founding can have given this seat a vote in an epoch that is new here.
      assign(seating, index, seating.seats().get(index).votes(), now);
    } else if (condition == Condition.SOUND) {
      votes = true;
      soundAt = now;
    } else if (condition == Condition.FAILED
        || now - soundAt >= PATIENCE.toNanos()
        || (votes && !hasMajority(seating))) {
      assign(seating, index, false, now);
    }
  }

  private void assign(Seating seating, int index, boolean founds, long now) {
    List<String> addresses = founds ? seating.founders() : seating.addresses();
    assignment = new Assignment(++assignments, seating.epoch(), index + 1, founds, addresses);
    votes = founds;
    soundAt = now;
  }

  private static boolean hasMajority(Seating seating) {
    return 2 * seating.count(Seat::votes) > Seating.SEATS;
  }

  private static String whyNoVote(Seating seating) {
    return hasMajority(seating)
        ? "its replica is joining the store"
        : "a new store needs three pods, and %d are ready for it"
            .formatted(seating.count(seat -> !seat.isVacant() && !seat.votes()));
  }
}
