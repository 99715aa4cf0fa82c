package dev.ordinal.chaos.ageing;

import dev.ordinal.server.files.Folders;
import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.Mutants;
import dev.ordinal.simulation.mutants.PlantedClasses;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Repeats an ageing run with each planted bug, in a JVM of its own, and checks that the expected
 * figure grows.
 *
 * @param main the class of the verb {@code chaos}
 * @param checkout has the sources into which the bugs are planted
 */
public record AgeingHunt(AgeingRun sound, Class<?> main, Path checkout) {
  /** The bugs whose names begin with {@code prefix}. */
  public static List<Mutant> bugs(String prefix) {
    return Mutants.read(AgeingHunt.class, "ageing.diff").stream()
        .filter(bug -> bug.name().startsWith(prefix))
        .toList();
  }

  /** Prints a table of findings; returns how many of {@code bugs} were not found. */
  public int run(List<Mutant> bugs) throws IOException, InterruptedException {
    int survivors = 0;
    sound.out().println("| planted bug | first finding |\n|---|---|");
    for (Mutant bug : bugs) {
      List<String> findings = findings(bug).stream().filter(bug::isShownBy).toList();
      survivors += findings.isEmpty() ? 1 : 0;
      String first = findings.isEmpty() ? "**nothing**" : findings.getFirst();
      sound.out().printf("| %s | %s |%n", bug.name(), first);
    }
    return survivors;
  }

  /** What the run finds in the first store that fails. A run that crashes has found nothing. */
  private List<String> findings(Mutant bug) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory("ordinal-planted-");
    PlantedClasses.write(bug, checkout, folder.resolve("classes"));
    Process run =
        new ProcessBuilder(command(folder)).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (BufferedReader output = run.inputReader(StandardCharsets.UTF_8)) {
      return output
          .lines()
          .dropWhile(line -> !line.startsWith(AgeingRun.WRONG))
          .takeWhile(line -> line.startsWith(AgeingRun.WRONG))
          .map(line -> line.substring(AgeingRun.WRONG.length()))
          .toList();
    } finally {
      var _ = run.destroyForcibly().waitFor();
      Folders.delete(folder);
    }
  }

  /** This JVM again, with the planted classes first and all its files in {@code folder}. */
  private List<String> command(Path folder) {
    List<String> command = new ArrayList<>();
    command.add(ProcessHandle.current().info().command().orElse("java"));
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.add("-Djava.io.tmpdir=" + folder);
    command.add("-cp");
    command.add(
        folder.resolve("classes") + File.pathSeparator + System.getProperty("java.class.path"));
    command.add(main.getName());
    command.addAll(sound.arguments());
    command.addAll(List.of("--report", folder.toString()));
    return command;
  }
}
