package dev.ordinal.compatibility;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.peer.v1.PeerGrpc;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.store.v1.Conflict;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.StoreGrpc;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The wire contracts: methods, and each field by its number, which is what counts on the wire. */
final class Protocol {
  private static final String OWN = "ordinal.";

  private Protocol() {}

  static void describe(Map<String, String> facts) {
    Set<FileDescriptor> seen = new HashSet<>();
    Stream<FileDescriptor> ofServices =
        Stream.of(
                StoreGrpc.getServiceDescriptor(),
                LeaseGrpc.getServiceDescriptor(),
                RetentionGrpc.getServiceDescriptor(),
                AdminGrpc.getServiceDescriptor(),
                PeerGrpc.getServiceDescriptor(),
                SnapshotsGrpc.getServiceDescriptor())
            .map(service -> (ProtoFileDescriptorSupplier) service.getSchemaDescriptor())
            .map(ProtoFileDescriptorSupplier::getFileDescriptor);
    // None of these mentions the details of errors, or the messages of custom schedulers.
    Stream.concat(
            ofServices,
            Stream.of(Conflict.getDescriptor().getFile(), Plan.getDescriptor().getFile()))
        .forEach(file -> describe(file, seen, facts));
  }

  private static void describe(
      FileDescriptor file, Set<FileDescriptor> seen, Map<String, String> facts) {
    if (!file.getPackage().startsWith(OWN) || !seen.add(file)) {
      return;
    }
    file.getDependencies().forEach(dependency -> describe(dependency, seen, facts));
    file.getServices().forEach(service -> describe(service, facts));
    describe(file.getMessageTypes(), file.getEnumTypes(), facts);
  }

  private static void describe(ServiceDescriptor service, Map<String, String> facts) {
    for (MethodDescriptor method : service.getMethods()) {
      facts.put(
          "method " + method.getFullName(),
          "%s%s -> %s%s"
              .formatted(
                  method.isClientStreaming() ? "stream " : "",
                  method.getInputType().getFullName(),
                  method.isServerStreaming() ? "stream " : "",
                  method.getOutputType().getFullName()));
    }
  }

  private static void describe(
      List<Descriptor> messages, List<EnumDescriptor> enums, Map<String, String> facts) {
    for (EnumDescriptor type : enums) {
      for (EnumValueDescriptor value : type.getValues()) {
        facts.put("value %s %d".formatted(type.getFullName(), value.getNumber()), value.getName());
      }
    }
    for (Descriptor message : messages) {
      for (FieldDescriptor field : message.getFields()) {
        facts.put(
            "field %s %d".formatted(message.getFullName(), field.getNumber()),
            "%s%s %s"
                .formatted(field.isRepeated() ? "repeated " : "", type(field), field.getName()));
      }
      describe(message.getNestedTypes(), message.getEnumTypes(), facts);
    }
  }

  private static String type(FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case MESSAGE -> field.getMessageType().getFullName();
      case ENUM -> field.getEnumType().getFullName();
      default -> field.getType().name().toLowerCase(java.util.Locale.ROOT);
    };
  }
}
