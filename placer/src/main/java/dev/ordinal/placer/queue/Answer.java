package dev.ordinal.placer.queue;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.transaction.Key;
import java.util.List;

/**
 * What became of a call, see {@code PlaceAnswer} in placement.proto.
 *
 * @param order 0 unless it is placed
 */
public record Answer(long id, Status status, long order, List<Placement> placements, String text) {
  /** Its names are those of {@code PlaceAnswer.Status}. */
  public enum Status {
    PLACED,
    EXISTS,
    FULL,
    NEVER_FITS,
    REFUSED,
    WITHDRAWN,
    INVALID,
    DENIED,
    OVERLOADED,
    UNKNOWN
  }

  public static Answer placed(long id, long order, List<Placement> placements) {
    return new Answer(id, Status.PLACED, order, placements, "");
  }

  /** Any other answer. */
  public static Answer of(long id, Status status, String text) {
    return new Answer(id, status, 0, List.of(), text);
  }

  public static Answer exists(long id, Key key) {
    return of(id, Status.EXISTS, key + " exists already");
  }

  public static Answer refused(long id, String why) {
    return of(id, Status.REFUSED, "refused: " + why);
  }

  public static Answer withdrawn(long id) {
    return of(id, Status.WITHDRAWN, "the call was withdrawn");
  }
}
