package dev.ordinal.server.etcd.kv;

import com.google.rpc.Code;

/** Why a request of an etcd client failed. It is an expected result, so it has no stack trace. */
public final class EtcdFailure extends RuntimeException {
  private static final String OWN = "ordinal: ";

  private final Code code;

  /** {@code text} reaches the client as it is. */
  public EtcdFailure(Code code, String text) {
    super(text, null, false, false);
    this.code = code;
  }

  /** An error that etcd does not have. Its text starts with {@code ordinal:}. */
  public static EtcdFailure own(Code code, String text) {
    return new EtcdFailure(code, OWN + text);
  }

  /** This failure of an answer whose request has committed. It must not read as a refusal. */
  public EtcdFailure afterCommit() {
    String why = String.valueOf(getMessage()).replace(OWN, "");
    return own(Code.UNKNOWN, "the writes have taken effect, but their answer is lost: " + why);
  }

  public Code code() {
    return code;
  }
}
