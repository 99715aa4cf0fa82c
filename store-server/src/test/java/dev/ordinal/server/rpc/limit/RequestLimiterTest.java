package dev.ordinal.server.rpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.codec.CommandCodec;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.proto.admin.v1.AdminOuterClass;
import dev.ordinal.proto.store.v1.CommitFrame;
import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.LeaseOuterClass;
import dev.ordinal.proto.store.v1.RetentionOuterClass;
import dev.ordinal.proto.store.v1.StoreOuterClass;
import dev.ordinal.server.wire.CommitFrames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestLimiterTest {
  /** More than any limit on a list. */
  private static final int MANY = 70_000;

  private final RequestLimiter intake = new RequestLimiter(2_048);

  @Test
  void nothingThatAClientCanRepeatIsWithoutALimit() throws Exception {
    List<ServiceDescriptor> services =
        Stream.of(
                StoreOuterClass.getDescriptor(),
                LeaseOuterClass.getDescriptor(),
                RetentionOuterClass.getDescriptor(),
                AdminOuterClass.getDescriptor())
            .flatMap(file -> file.getServices().stream())
            .toList();
    Map<String, byte[]> requests = new HashMap<>();
    for (ServiceDescriptor service : services) {
      for (MethodDescriptor method : service.getMethods()) {
        Descriptor request = method.getInputType();
        requests.clear();
        repeat(request, request.getName(), fields -> fields, requests);
        for (Map.Entry<String, byte[]> each : requests.entrySet()) {
          assertThat(isRefused(request, each.getValue())).as(each.getKey()).isTrue();
        }
      }
    }
  }

  private boolean isRefused(Descriptor type, byte[] request) throws InvalidProtocolBufferException {
    if (intake.elements(type).breach(request) != null) {
      return true;
    }
    Payload command;
    if (type.equals(CommitRequest.getDescriptor())) {
      command = CommitFrames.ofRequest(request);
    } else if (type.equals(CommitFrame.getDescriptor())) {
      command = CommitFrames.ofFrame(request).submissions().getFirst().command();
    } else {
      return false;
    }
    return CommandCodec.decode(command.bytes()) instanceof Command.Malformed malformed
        && malformed.breach() != null;
  }

  /** Puts a request for each list in {@code message}, in which that is long, into {@code into}. */
  private static void repeat(
      Descriptor message, String path, UnaryOperator<byte[]> outer, Map<String, byte[]> into) {
    for (FieldDescriptor field : message.getFields()) {
      String here = path + "." + field.getName();
      boolean nested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
      if (field.isRepeated()) {
        UnknownFieldSet.Field.Builder elements = UnknownFieldSet.Field.newBuilder();
        for (int i = 0; i < MANY; i++) {
          if (field.isPackable()) {
            elements.addVarint(i);
          } else {
            elements.addLengthDelimited(ByteString.EMPTY);
          }
        }
        into.put(here, outer.apply(encoded(field, elements)));
      }
      // A branch contains steps. Each field is followed once, which still nests it in the others.
      if (nested
          && !path.contains("." + field.getName() + ".")
          && !path.endsWith("." + field.getName())) {
        repeat(
            field.getMessageType(),
            here,
            inner ->
                outer.apply(
                    encoded(
                        field,
                        UnknownFieldSet.Field.newBuilder()
                            .addLengthDelimited(ByteString.copyFrom(inner)))),
            into);
      }
    }
  }

  private static byte[] encoded(FieldDescriptor field, UnknownFieldSet.Field.Builder content) {
    return UnknownFieldSet.newBuilder()
        .addField(field.getNumber(), content.build())
        .build()
        .toByteArray();
  }
}
