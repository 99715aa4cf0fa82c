package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.local.Launcher;
import dev.ordinal.testbed.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A default that follows the machine must not reach the reference or the record of a release. */
class MachineDefaultsTest {
  @Test
  void anotherMachineDescribesTheSameOptions(@TempDir Path folder) throws Exception {
    int processors = Runtime.getRuntime().availableProcessors() == 3 ? 1 : 3;
    List<String> machine =
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:ActiveProcessorCount=" + processors,
            "-Xmx200m",
            "-Duser.name=another",
            "-Duser.home=" + folder,
            "-Djava.io.tmpdir=" + folder,
            "-Duser.language=de",
            "-Duser.timezone=Pacific/Chatham");
    Path file = folder.resolve("options");
    List<String> command =
        Launcher.ofThisJvm(getClass().getName(), machine).command(List.of(file.toString()));

    Program.run(0, new ProcessBuilder(command).redirectErrorStream(true));

    assertThat(options().brokenBy(Surface.parse(Files.readAllLines(file))))
        .as("options to list in Commands.OF_THE_MACHINE")
        .isEmpty();
  }

  private static Surface options() throws ReflectiveOperationException {
    Map<String, String> facts = new TreeMap<>();
    Commands.describe(facts);
    return new Surface(facts);
  }

  /** Writes the options of this JVM to the file {@code arguments[0]}. */
  public static void main(String[] arguments) throws Exception {
    Files.write(Path.of(arguments[0]), options().lines());
    // Programs that were asked for their options may have started threads.
    System.exit(0);
  }
}
