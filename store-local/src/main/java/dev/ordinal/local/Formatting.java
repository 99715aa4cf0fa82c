package dev.ordinal.local;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/** Formats the directories of a cluster that is new; leaves one that exists as it is. */
final class Formatting {
  /** Directories are formatted here and then moved. A partial cluster would never start. */
  private static final String DRAFT = "formatting";

  private Formatting() {}

  static void formatNew(Launcher launcher, List<NodeSpec> specs) {
    if (specs.stream().anyMatch(spec -> Files.exists(spec.directory()))) {
      return;
    }
    try {
      Path data = specs.getFirst().data();
      Path draft = data.resolve(DRAFT);
      delete(draft);
      format(launcher, specs, draft);
      for (NodeSpec spec : specs) {
        Files.move(spec.in(draft).directory(), spec.directory());
      }
      delete(draft);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot format a cluster", e);
    }
  }

  /** Nothing happens if there is no {@code folder}. */
  static void delete(Path folder) {
    try {
      if (Files.exists(folder)) {
        MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + folder, e);
    }
  }

  private static void format(Launcher launcher, List<NodeSpec> specs, Path draft) {
    String cluster = UUID.randomUUID().toString();
    String members =
        specs.stream()
            .map(spec -> spec.node() + "=" + spec.found().address())
            .collect(Collectors.joining(","));
    List<String> how = new ArrayList<>(List.of("--cluster", cluster, "--members", members));
    LocalTls.administrator().ifPresent(name -> how.addAll(List.of("--administrator", name)));
    // Each format waits for its disk, and may start a JVM. So they run side by side.
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      specs.stream()
          .map(spec ->
              CompletableFuture.runAsync(() -> format(launcher, spec.in(draft), how), threads))
          .toList()
          .forEach(CompletableFuture::join);
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
    }
  }

  /** Makes the directory of a node that joins {@code cluster}. */
  static void formatNewcomer(Launcher launcher, NodeSpec spec, String cluster) {
    format(launcher, spec, List.of("--cluster", cluster, "--join"));
  }

  private static void format(Launcher launcher, NodeSpec spec, List<String> how) {
    List<String> arguments = new ArrayList<>(List.of("format"));
    arguments.addAll(spec.identity());
    arguments.addAll(how);
    // Starting a JVM would take most of the time.
    Optional<ToolProvider> tool =
        launcher.isOfThisProgram() ? ToolProvider.findFirst("ordinal-format") : Optional.empty();
    if (tool.isPresent()) {
      run(tool.get(), arguments.subList(1, arguments.size()));
    } else {
      HostCommand.run("", launcher.command(arguments));
    }
  }

  private static void run(ToolProvider tool, List<String> arguments) {
    StringWriter said = new StringWriter();
    PrintWriter out = new PrintWriter(said, true);
    int code = tool.run(out, out, arguments.toArray(String[]::new));
    if (code != 0) {
      throw new IllegalStateException(
          "format %s ended with exit code %d: %s"
              .formatted(arguments, code, said.toString().strip()));
    }
  }
}
