package dev.ordinal.client.internal.wire;

import com.google.protobuf.ByteString;

/**
 * An ordinary or a conditional transaction, in the form in which it is sent and retried.
 *
 * @param bytes everything but the session, the sequence and what is acknowledged
 */
public record EncodedTransaction(ByteString bytes, boolean usesSession, boolean isAfterPrevious) {
  public EncodedTransaction {
    Limits.checkSize(bytes.size());
  }
}
