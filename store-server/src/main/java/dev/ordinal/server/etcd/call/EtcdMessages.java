package dev.ordinal.server.etcd.call;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.server.etcd.kv.EtcdKeys;
import dev.ordinal.server.wire.OwnedBytes;
import io.grpc.MethodDescriptor;
import java.util.Objects;

/** Converts keys and versions between etcd's messages and the journal's types. */
public final class EtcdMessages {
  private EtcdMessages() {}

  /** The default instance of the request of a generated method. */
  public static Message requestOf(MethodDescriptor<?, ?> method) {
    var marshaller = (MethodDescriptor.PrototypeMarshaller<?>) method.getRequestMarshaller();
    return (Message) Objects.requireNonNull(marshaller.getMessagePrototype());
  }

  /** The store's key for etcd's {@code key}. */
  public static Key key(ByteString key) {
    return EtcdKeys.stored(OwnedBytes.of(key));
  }

  /** See {@link EtcdKeys#range}. */
  public static KeyRange range(ByteString key, ByteString rangeEnd) {
    return EtcdKeys.range(OwnedBytes.of(key), OwnedBytes.of(rangeEnd));
  }

  /** etcd's key for the store's. */
  public static ByteString bytes(Key stored) {
    int prefix = EtcdKeys.PREFIX.length();
    return UnsafeByteOperations.unsafeWrap(stored.bytes(), prefix, stored.length() - prefix);
  }

  /** A tombstone has only its key and its mod revision. */
  public static KeyValue keyValue(Key stored, Version version) {
    return keyValue(stored, version, false);
  }

  public static KeyValue keyValue(Key stored, Version version, boolean keyOnly) {
    KeyValue.Builder message =
        KeyValue.newBuilder().setKey(bytes(stored)).setModRevision(version.order());
    if (version.state().exists()) {
      KeyAge age = version.knownAge();
      message.setCreateRevision(age.createdAt()).setVersion(age.writes()).setLease(version.lease());
      if (!keyOnly) {
        message.setValue(
            UnsafeByteOperations.unsafeWrap(EtcdKeys.valueOf(version.state()).bytes()));
      }
    }
    return message.build();
  }
}
