package dev.ordinal.ci.edit;

import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What other sources can see of classes. While it stays the same, they need not be compiled. */
final class Abi {
  private static final Pattern LOCAL_CLASS = Pattern.compile("\\$\\d");

  private Abi() {}

  /** Returns a line for each class, and for each of its members that is not private. */
  static Set<String> of(List<Path> classFiles) throws IOException {
    Set<String> lines = new HashSet<>();
    for (Path file : classFiles) {
      if (!LOCAL_CLASS.matcher(file.getFileName().toString()).find()) {
        ClassModel type = ClassFile.of().parse(file);
        describe(type).forEach(line -> lines.add(type.thisClass().asInternalName() + line));
      }
    }
    return lines;
  }

  /** Returns the units of the types that the classes extend or implement. */
  static Set<String> parents(List<Path> classFiles) throws IOException {
    Set<String> units = new HashSet<>();
    for (Path file : classFiles) {
      ClassModel type = ClassFile.of().parse(file);
      Stream.concat(type.superclass().stream(), type.interfaces().stream())
          .forEach(parent -> units.add(parent.asInternalName().replaceFirst("\\$.*", "")));
    }
    return units;
  }

  private static List<String> describe(ClassModel type) {
    List<String> lines = new ArrayList<>();
    lines.add(
        line(
            type,
            type.flags().flagsMask(),
            type.superclass().map(parent -> parent.asInternalName()),
            type.interfaces().stream().map(parent -> parent.asInternalName()).toList()));
    type.findAttribute(Attributes.permittedSubclasses()).stream()
        .flatMap(permitted -> permitted.permittedSubclasses().stream())
        .forEach(child -> lines.add("permits " + child.asInternalName()));
    // Record patterns depend on the order of the components.
    type.findAttribute(Attributes.record())
        .map(record -> record.components().stream().map(each -> each.name().stringValue()).toList())
        .ifPresent(components -> lines.add("components " + components));
    for (FieldModel field : type.fields()) {
      if (!field.flags().has(AccessFlag.PRIVATE)) {
        lines.add(line(field, field.flags().flagsMask(), field.fieldName(), field.fieldType()));
      }
    }
    for (MethodModel method : type.methods()) {
      if (!method.flags().has(AccessFlag.PRIVATE)) {
        lines.add(
            line(method, method.flags().flagsMask(), method.methodName(), method.methodType()));
      }
    }
    return lines;
  }

  private static String line(AttributedElement element, Object... parts) {
    return Arrays.toString(parts)
        + element.findAttribute(Attributes.signature()).map(each -> each.signature().stringValue())
        + element
            .findAttribute(Attributes.constantValue())
            .map(each -> each.constant().constantValue())
        + element.findAttribute(Attributes.exceptions()).stream()
            .flatMap(each -> each.exceptions().stream())
            .map(thrown -> thrown.asInternalName())
            .toList();
  }
}
