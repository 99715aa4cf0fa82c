import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * {@code java RenewClasses.java JAR}: converts Java 5 class files to the Java 8 format. An AOT cache
 * cannot hold classes older than Java 6, and the JVM verifies them slowly. Picocli is compiled for
 * Java 5, and every command loads it.
 *
 * <p>With an AOT cache, {@code ./ordinal get --help} takes 0.53 s of CPU time instead of 0.64 s
 * (medians of 11 alternating runs, user plus system time).
 */
final class RenewClasses {
  private static final int JAVA_6 = 50;

  /** The offset of the low byte of the major version in a class file. */
  private static final int VERSION = 7;

  void main(String[] words) throws IOException {
    Path jar = Path.of(words[0]);
    // A name of its own, in case two builds run at once.
    Path renewed = jar.resolveSibling(jar.getFileName() + "." + ProcessHandle.current().pid());
    try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null);
        ZipFile from = new ZipFile(jar.toFile());
        ZipOutputStream to = new ZipOutputStream(Files.newOutputStream(renewed))) {
      ClassFile format =
          ClassFile.of(
              StackMapsOption.GENERATE_STACK_MAPS,
              ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofResourceParsing(loader)
                      .orElse(ClassHierarchyResolver.defaultResolver())));
      for (ZipEntry entry : Collections.list(from.entries())) {
        byte[] bytes = from.getInputStream(entry).readAllBytes();
        boolean old = entry.getName().endsWith(".class") && bytes[VERSION] < JAVA_6;
        to.putNextEntry(new ZipEntry(entry.getName()));
        to.write(old ? renewed(format, bytes) : bytes);
        to.closeEntry();
      }
    }
    Files.move(renewed, jar, StandardCopyOption.REPLACE_EXISTING);
  }

  private static byte[] renewed(ClassFile format, byte[] old) {
    ClassTransform code =
        ClassTransform.transformingMethodBodies((method, element) -> method.with(element));
    ClassTransform version =
        (type, element) -> {
          if (element instanceof ClassFileVersion) {
            type.withVersion(ClassFile.JAVA_8_VERSION, 0);
          } else {
            type.with(element);
          }
        };
    return format.transformClass(format.parse(old), code.andThen(version));
  }
}
