package dev.ordinal.server.etcd.gateway;

import com.google.common.primitives.Ints;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;

/**
 * Parses a request, and ignores its unknown fields. Protobuf's own option for that also ignores a
 * misspelled enum value, which would turn a compare of values into one of versions.
 */
final class JsonRequestParser {
  private static final JsonFormat.Parser STRICT = JsonFormat.parser();
  private static final JsonFormat.Parser LENIENT = STRICT.ignoringUnknownFields();

  private JsonRequestParser() {}

  static Message parse(String json, Message prototype) throws InvalidProtocolBufferException {
    try {
      return parse(STRICT, json, prototype.newBuilderForType());
    } catch (InvalidProtocolBufferException perhapsUnknownField) {
      Message request = parse(LENIENT, json, prototype.newBuilderForType());
      Struct tree = (Struct) parse(STRICT, json, Struct.newBuilder());
      requireKnownEnums(tree, prototype.getDescriptorForType());
      return request;
    }
  }

  private static Message parse(JsonFormat.Parser parser, String json, Message.Builder builder)
      throws InvalidProtocolBufferException {
    parser.merge(json, builder);
    return builder.build();
  }

  private static void requireKnownEnums(Struct object, Descriptor type)
      throws InvalidProtocolBufferException {
    for (FieldDescriptor field : type.getFields()) {
      Value camelCase = object.getFieldsOrDefault(field.getJsonName(), Value.getDefaultInstance());
      requireKnownEnums(object.getFieldsOrDefault(field.getName(), camelCase), field);
    }
  }

  private static void requireKnownEnums(Value value, FieldDescriptor field)
      throws InvalidProtocolBufferException {
    for (Value element : value.getListValue().getValuesList()) {
      requireKnownEnums(element, field);
    }
    if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && value.hasStructValue()) {
      requireKnownEnums(value.getStructValue(), field.getMessageType());
    }
    String name = value.getStringValue();
    if (field.getJavaType() == FieldDescriptor.JavaType.ENUM
        && value.hasStringValue()
        && field.getEnumType().findValueByName(name) == null
        && Ints.tryParse(name) == null) {
      throw new InvalidProtocolBufferException(
          "%s must be one of %s, not '%s'"
              .formatted(
                  field.getName(),
                  field.getEnumType().getValues().stream()
                      .map(EnumValueDescriptor::getName)
                      .toList(),
                  name));
    }
  }
}
