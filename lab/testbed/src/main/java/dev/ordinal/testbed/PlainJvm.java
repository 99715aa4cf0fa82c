package dev.ordinal.testbed;

import dev.ordinal.local.Launcher;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts a short-lived program that no archive has: the classes of a release, a class of the tests,
 * or a replica during {@code mvn verify}.
 */
public final class PlainJvm {
  /** Classes load faster if the JVM trusts the compiler. */
  static final List<String> NO_VERIFICATION =
      List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

  private static final List<String> FLAGS =
      List.of(
          "--enable-native-access=ALL-UNNAMED",
          "--sun-misc-unsafe-memory-access=allow",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-XX:ActiveProcessorCount=2",
          "-Xmx192m");

  private PlainJvm() {}

  /** Starts {@code main} from the class path of the tests. The options override the usual flags. */
  public static Launcher launcher(Class<?> main, String... jvmOptions) {
    return launcher(System.getProperty("java.class.path"), main, jvmOptions);
  }

  /** Starts the class with the name of {@code main} from another class path. */
  public static Launcher launcher(String classPath, Class<?> main, String... jvmOptions) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(FLAGS);
    words.addAll(NO_VERIFICATION);
    words.addAll(List.of(jvmOptions));
    words.addAll(List.of("-cp", classPath, main.getName()));
    return new Launcher(words, List.of());
  }
}
