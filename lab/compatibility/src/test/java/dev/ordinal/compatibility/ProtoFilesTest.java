package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rules for the {@code .proto} files that their compiler does not check. */
class ProtoFilesTest {
  @Test
  void theyUseASyntaxThatOlderGeneratorsKnow() throws IOException {
    assertThat(files()).extracting(FileDescriptorProto::getSyntax).containsOnly("proto3");
  }

  /** Without {@code optional}, a zero is not sent, and Java has no method {@code hasX}. */
  @Test
  void everySingleFieldHasPresenceAsInAllReleases() throws IOException {
    assertThat(
            files()
                .flatMap(file -> file.getMessageTypeList().stream())
                .flatMap(ProtoFilesTest::withoutPresence))
        .as("fields that need the label 'optional'")
        .isEmpty();
  }

  private static Stream<String> withoutPresence(DescriptorProto message) {
    if (message.getOptions().getMapEntry()) {
      return Stream.empty();
    }
    return Stream.concat(
        message.getFieldList().stream()
            .filter(field -> field.getLabel() != FieldDescriptorProto.Label.LABEL_REPEATED)
            .filter(field -> field.getType() != FieldDescriptorProto.Type.TYPE_MESSAGE)
            .filter(field -> !field.hasOneofIndex())
            .map(field -> message.getName() + "." + field.getName()),
        message.getNestedTypeList().stream().flatMap(ProtoFilesTest::withoutPresence));
  }

  private static Stream<FileDescriptorProto> files() throws IOException {
    byte[] all = Files.readAllBytes(Page.PROJECT.resolve("proto/target/ordinal.protoset"));
    return FileDescriptorSet.parseFrom(all).getFileList().stream()
        .filter(file -> file.getPackage().startsWith("ordinal."));
  }
}
