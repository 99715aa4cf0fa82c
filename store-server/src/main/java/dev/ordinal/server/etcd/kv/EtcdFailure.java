package dev.ordinal.server.etcd.kv;

import com.google.rpc.Code;

/** Why a request of an etcd client failed. It is an expected result, so it has no stack trace. */
public final class EtcdFailure extends RuntimeException {
  private final Code code;

  /** {@code text} reaches the client as it is. */
  public EtcdFailure(Code code, String text) {
    super(text, null, false, false);
    this.code = code;
  }

  /** An error that etcd does not have. Its text starts with {@code ordinal:}. */
  public static EtcdFailure own(Code code, String text) {
    return new EtcdFailure(code, "ordinal: " + text);
  }

  public Code code() {
    return code;
  }
}
