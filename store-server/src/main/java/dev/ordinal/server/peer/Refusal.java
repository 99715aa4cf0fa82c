package dev.ordinal.server.peer;

import com.google.common.base.Ascii;
import dev.ordinal.common.Printable;
import io.grpc.Status;

/**
 * Why a peer is refused.
 *
 * @param staleDisk whether its disk is a stale copy or a clone, which must not vote anywhere
 * @param why the rest of a sentence that begins with "node N" or "this node"
 */
record Refusal(boolean staleDisk, String why) {
  private static final int QUOTED_CHARACTERS_MAX = 100;

  /** A field of a hello, shortened and printable. */
  static String quoted(String field) {
    return Printable.of(Ascii.truncate(field, QUOTED_CHARACTERS_MAX, "..."));
  }

  static Refusal plain(String why) {
    return new Refusal(false, why);
  }

  static Refusal staleDisk(String why) {
    return new Refusal(true, why);
  }

  Status status() {
    return (staleDisk ? Status.DATA_LOSS : Status.FAILED_PRECONDITION).withDescription(why);
  }

  /** Whether the peer reported this node's disk as a stale copy. */
  static boolean isStaleDisk(Status status) {
    return status.getCode() == Status.Code.DATA_LOSS;
  }

  static boolean isRefusal(Status status) {
    return isStaleDisk(status) || status.getCode() == Status.Code.FAILED_PRECONDITION;
  }
}
