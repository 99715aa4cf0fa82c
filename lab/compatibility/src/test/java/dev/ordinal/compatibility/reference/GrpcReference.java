package dev.ordinal.compatibility.reference;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The services and messages that clients use, with the comments of the {@code .proto} files. */
final class GrpcReference {
  private static final Path DESCRIPTORS =
      Path.of("..", "..", "proto", "target", "ordinal.protoset");

  private final FileDescriptorProto file;

  /** By the path of field numbers and indexes that leads to a declaration. */
  private final Map<List<Integer>, String> comments = new HashMap<>();

  private GrpcReference(FileDescriptorProto file) {
    this.file = file;
    for (SourceCodeInfo.Location each : file.getSourceCodeInfo().getLocationList()) {
      comments.merge(
          each.getPathList(),
          each.getLeadingComments() + each.getTrailingComments(),
          String::concat);
    }
  }

  static String services() throws IOException {
    return files().map(GrpcReference::ownServices).collect(joining());
  }

  static String types() throws IOException {
    return files().map(GrpcReference::ownTypes).collect(joining());
  }

  private static Stream<GrpcReference> files() throws IOException {
    return FileDescriptorSet.parseFrom(Files.readAllBytes(DESCRIPTORS)).getFileList().stream()
        .filter(file -> file.getPackage().matches("ordinal\\.(store|admin|backup)\\.v1"))
        .sorted(Comparator.comparing(FileDescriptorProto::getName).reversed())
        .map(GrpcReference::new);
  }

  private String ownServices() {
    return each(
            file.getServiceList(), List.of(FileDescriptorProto.SERVICE_FIELD_NUMBER), this::service)
        .collect(joining());
  }

  private String service(ServiceDescriptorProto service, List<Integer> path) {
    return heading(file.getPackage() + "." + service.getName(), path)
        + Markdown.table(
            List.of("method", "request", "reply", "meaning"),
            each(
                service.getMethodList(),
                plus(path, ServiceDescriptorProto.METHOD_FIELD_NUMBER),
                (method, at) ->
                    List.of(
                        Markdown.code(method.getName()),
                        (method.getClientStreaming() ? "stream of " : "")
                            + link(method.getInputType()),
                        (method.getServerStreaming() ? "stream of " : "")
                            + link(method.getOutputType()),
                        comment(at))));
  }

  private String ownTypes() {
    return Stream.concat(
            each(
                file.getMessageTypeList(),
                List.of(FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER),
                (type, at) -> message("", type, at)),
            each(
                file.getEnumTypeList(),
                List.of(FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER),
                (type, at) -> enumeration("", type, at)))
        .collect(joining());
  }

  private String message(String outer, DescriptorProto message, List<Integer> path) {
    if (message.getOptions().getMapEntry()) {
      return "";
    }
    String name = outer + message.getName();
    String fields =
        Markdown.table(
            List.of("field", "number", "type", "meaning"),
            each(
                message.getFieldList(),
                plus(path, DescriptorProto.FIELD_FIELD_NUMBER),
                (field, at) ->
                    List.of(
                        Markdown.code(field.getName()),
                        Integer.toString(field.getNumber()),
                        type(message, field),
                        comment(at))));
    Stream<String> nested =
        Stream.concat(
            each(
                message.getNestedTypeList(),
                plus(path, DescriptorProto.NESTED_TYPE_FIELD_NUMBER),
                (type, at) -> message(name + ".", type, at)),
            each(
                message.getEnumTypeList(),
                plus(path, DescriptorProto.ENUM_TYPE_FIELD_NUMBER),
                (type, at) -> enumeration(name + ".", type, at)));
    return heading(name, path)
        + (fields.isEmpty() ? "It has no fields.\n\n" : fields)
        + nested.collect(joining());
  }

  private String enumeration(String outer, EnumDescriptorProto type, List<Integer> path) {
    return heading(outer + type.getName(), path)
        + Markdown.table(
            List.of("value", "number", "meaning"),
            each(
                type.getValueList(),
                plus(path, EnumDescriptorProto.VALUE_FIELD_NUMBER),
                (value, at) ->
                    List.of(
                        Markdown.code(value.getName()),
                        Integer.toString(value.getNumber()),
                        comment(at))));
  }

  private static String type(DescriptorProto message, FieldDescriptorProto field) {
    for (DescriptorProto entry : message.getNestedTypeList()) {
      if (entry.getOptions().getMapEntry() && field.getTypeName().endsWith("." + entry.getName())) {
        return "map of %s to %s"
            .formatted(type(entry, entry.getField(0)), type(entry, entry.getField(1)));
      }
    }
    String plain =
        field.hasTypeName()
            ? link(field.getTypeName())
            : field.getType().name().substring("TYPE_".length()).toLowerCase(Locale.ROOT);
    if (field.getLabel() == FieldDescriptorProto.Label.LABEL_REPEATED) {
      return "repeated " + plain;
    }
    // Every single field has presence, so the label "optional" would tell nothing.
    return field.hasOneofIndex() && !field.getProto3Optional()
        ? "%s, in oneof `%s`"
            .formatted(plain, message.getOneofDecl(field.getOneofIndex()).getName())
        : plain;
  }

  private static String link(String type) {
    String name = type.replaceFirst("^\\.ordinal\\.(store|admin|backup)\\.v1\\.", "");
    return name.equals(type)
        ? type.substring(1)
        : "[%s](#%s)".formatted(name, name.toLowerCase(Locale.ROOT).replace(".", ""));
  }

  private String heading(String name, List<Integer> path) {
    String comment = comment(path);
    return "### " + name + "\n\n" + (comment.isEmpty() ? "" : comment + "\n\n");
  }

  private String comment(List<Integer> path) {
    return Markdown.text(comments.getOrDefault(path, ""));
  }

  private static <T, R> Stream<R> each(
      List<T> items, List<Integer> path, BiFunction<T, List<Integer>, R> shown) {
    return IntStream.range(0, items.size()).mapToObj(i -> shown.apply(items.get(i), plus(path, i)));
  }

  private static List<Integer> plus(List<Integer> path, int step) {
    return Stream.concat(path.stream(), Stream.of(step)).toList();
  }
}
