package dev.ordinal.journal.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Ownership;
import dev.ordinal.journal.transaction.Transaction;

/** Commands as a client encodes them. */
public final class CommandEncoder {
  private CommandEncoder() {}

  public static byte[] encode(Command command) {
    var message = dev.ordinal.proto.store.v1.Command.newBuilder();
    switch (command) {
      case Command.Submit(Transaction transaction, long judgedAt, long owner) -> {
        message.setJudgedAt(judgedAt);
        if (owner != Ownership.NOBODY) {
          message.setOwner(owner);
        }
        return TransactionEncoder.command(transaction)
            .concat(message.build().toByteString())
            .toByteArray();
      }
      case Command.Judged(Command judged, long at) -> {
        return withJudgedAt(encode(judged), at);
      }
      case Command.Stamped(Command stamped, var stamp, int following) -> {
        return StampCodec.prepend(stamp, following, encode(stamped));
      }
      case Command.OpenSession(long ttlMillis, String name, long nonce) ->
          message.getOpenSessionBuilder().setTtlMillis(ttlMillis).setName(name).setNonce(nonce);
      case Command.Retain(var change) -> message.setRetention(RetentionCodec.toMessage(change));
      case Command.Configure(var change) -> SettingsCodec.encode(change, message);
      case Command.CloseSession(long session) ->
          message.getCloseSessionBuilder().setSession(session);
      case Command.GrantLease(long lease, long ttlMillis, boolean onlyIfNew) -> {
        var grant = message.getGrantLeaseBuilder().setLease(lease).setTtlMillis(ttlMillis);
        if (onlyIfNew) {
          grant.setOnlyIfNew(true);
        }
      }
      case Command.RevokeLease(long lease) -> message.getRevokeLeaseBuilder().setLease(lease);
      case Command.KeepAlive keepAlive -> {
        return CommandCodec.encode(keepAlive);
      }
      case Command.Tick tick -> {
        return CommandCodec.encode(tick);
      }
      case Command.Barrier barrier ->
          throw new IllegalArgumentException("a barrier has no bytes in the log");
      case Command.Malformed malformed -> {
        return new byte[] {(byte) 0xff};
      }
    }
    return message.build().toByteArray();
  }

  /**
   * The command as the commit pipeline takes it from a client, with nothing but the transaction.
   */
  public static byte[] encodeSent(Transaction transaction) {
    return TransactionEncoder.command(transaction).toByteArray();
  }

  /** Protobuf merges the fields of concatenated messages. */
  private static byte[] withJudgedAt(byte[] command, long order) {
    return dev.ordinal.proto.store.v1.Command.newBuilder()
        .setJudgedAt(order)
        .build()
        .toByteString()
        .concat(ByteString.copyFrom(command))
        .toByteArray();
  }

  public static dev.ordinal.proto.store.v1.Transaction encode(Transaction transaction) {
    try {
      return dev.ordinal.proto.store.v1.Command.parseFrom(TransactionEncoder.command(transaction))
          .getTransaction();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("the transaction is nested too deeply", e);
    }
  }
}
