package dev.ordinal.server.etcd.service;

import com.google.common.base.Ascii;
import dev.ordinal.common.Printable;
import dev.ordinal.server.wire.BytesMarshaller;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Refuses the methods that Ordinal does not serve, and says what to use instead. */
public final class UnservedMethods extends HandlerRegistry {
  private static final int NAME_CHARACTERS_MAX = 128;

  /** The error for the method with this full name. */
  public static Status refusal(String method) {
    String name = Printable.line(Ascii.truncate(method, NAME_CHARACTERS_MAX, "..."));
    return Status.UNIMPLEMENTED.withDescription(
        "ordinal: %s is not served; %s".formatted(name, advice(method)));
  }

  private static String advice(String method) {
    if (method.startsWith("etcdserverpb.Auth/")) {
      return "there are no passwords: use client certificates and 'ordinal access'";
    }
    if (method.startsWith("etcdserverpb.Cluster/")) {
      return "change members with 'ordinal member'";
    }
    if (method.equals("etcdserverpb.Maintenance/Snapshot")) {
      return "take a backup with 'ordinal backup'";
    }
    return method.startsWith("ordinal.")
        ? "this port serves etcd's API, so connect to the client port"
        : "this port serves the API of etcd 3.5";
  }

  @Override
  public ServerMethodDefinition<?, ?> lookupMethod(String method, @Nullable String authority) {
    return ServerMethodDefinition.create(
        MethodDescriptor.newBuilder(new BytesMarshaller(), new BytesMarshaller())
            .setFullMethodName(method)
            .setType(MethodDescriptor.MethodType.UNKNOWN)
            .build(),
        (call, _) -> {
          call.close(refusal(method), new Metadata());
          return new ServerCall.Listener<>() {};
        });
  }
}
