package dev.ordinal.server.peer;

import com.google.common.base.Ascii;
import dev.ordinal.client.Printable;
import io.grpc.Status;

/**
 * Why a node is not talked to.
 *
 * @param forgetful whether its disk has forgotten something, or is a copy: then it must not vote,
 *     here or anywhere
 * @param why what it does or is, to be read behind "node N" or "this node"
 */
record Refusal(boolean forgetful, String why) {
  private static final int QUOTED_CHARACTERS_MAX = 100;

  /** A field of a hello, shortened and printable. */
  static String quoted(String field) {
    return Printable.of(Ascii.truncate(field, QUOTED_CHARACTERS_MAX, "..."));
  }

  static Refusal plain(String why) {
    return new Refusal(false, why);
  }

  static Refusal forgetful(String why) {
    return new Refusal(true, why);
  }

  Status status() {
    return (forgetful ? Status.DATA_LOSS : Status.FAILED_PRECONDITION).withDescription(why);
  }

  /** Whether the other end said so of this node's disk. */
  static boolean isForgetful(Status status) {
    return status.getCode() == Status.Code.DATA_LOSS;
  }

  static boolean isRefusal(Status status) {
    return isForgetful(status) || status.getCode() == Status.Code.FAILED_PRECONDITION;
  }
}
