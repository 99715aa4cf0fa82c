package dev.ordinal.server.etcd.kv;

import com.google.rpc.Code;

/** The errors that etcd's clients recognize. They compare the text, so it must not change. */
public enum EtcdError {
  EMPTY_KEY(Code.INVALID_ARGUMENT, "key is not provided"),
  KEY_NOT_FOUND(Code.INVALID_ARGUMENT, "key not found"),
  VALUE_PROVIDED(Code.INVALID_ARGUMENT, "value is provided"),
  LEASE_PROVIDED(Code.INVALID_ARGUMENT, "lease is provided"),
  TOO_MANY_OPERATIONS(Code.INVALID_ARGUMENT, "too many operations in txn request"),
  DUPLICATE_KEY(Code.INVALID_ARGUMENT, "duplicate key given in txn request"),
  INVALID_SORT(Code.INVALID_ARGUMENT, "invalid sort option"),
  REQUEST_TOO_LARGE(Code.INVALID_ARGUMENT, "request is too large"),
  COMPACTED(Code.OUT_OF_RANGE, "mvcc: required revision has been compacted"),
  FUTURE_REVISION(Code.OUT_OF_RANGE, "mvcc: required revision is a future revision"),
  NO_SPACE(Code.RESOURCE_EXHAUSTED, "mvcc: database space exceeded"),
  TOO_MANY_REQUESTS(Code.RESOURCE_EXHAUSTED, "too many requests"),
  LEASE_NOT_FOUND(Code.NOT_FOUND, "requested lease not found"),
  LEASE_EXISTS(Code.FAILED_PRECONDITION, "lease already exists"),
  TTL_TOO_LARGE(Code.OUT_OF_RANGE, "too large lease TTL"),
  PERMISSION_DENIED(Code.PERMISSION_DENIED, "permission denied"),
  AUTH_NOT_ENABLED(Code.FAILED_PRECONDITION, "authentication is not enabled"),
  NOT_LEADER(Code.FAILED_PRECONDITION, "not leader"),
  BAD_TRANSFEREE(Code.FAILED_PRECONDITION, "bad leader transferee"),
  NO_LEADER(Code.UNAVAILABLE, "no leader"),
  TIMED_OUT(Code.UNAVAILABLE, "request timed out");

  private final Code code;
  private final String text;

  EtcdError(Code code, String text) {
    this.code = code;
    this.text = "etcdserver: " + text;
  }

  public String text() {
    return text;
  }

  public EtcdFailure failure() {
    return new EtcdFailure(code, text);
  }
}
