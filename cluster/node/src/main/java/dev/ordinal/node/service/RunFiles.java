package dev.ordinal.node.service;

import dev.ordinal.common.Printable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the supervisor, {@code launcher/node.sh}, records in the folder of a node. */
public final class RunFiles {
  /** The exit code by which the programs tell the supervisor that no restart can help. */
  public static final int NEEDS_PERSON = 78;

  private static final int TAIL_BYTES = 4_096;
  private static final int TAIL_LINES = 2;

  private final Path run;
  private final Path logs;
  private final LockHolders holders;

  public RunFiles(Path dir) {
    this.run = dir.resolve("run");
    this.logs = dir.resolve("logs");
    this.holders = new LockHolders(run.resolve("lock"));
  }

  /** Records that the programs serve. The supervisor takes that back when they end. */
  public void markReady() throws IOException {
    Files.deleteIfExists(retrying(NodeProcess.PROGRAMS));
    Files.writeString(run.resolve("programs.ready"), "");
  }

  /** Whether the programs run, have finished their start, and are not hindered now. */
  public boolean isReady() {
    return Files.exists(run.resolve("programs.ready"))
        && problem().isEmpty()
        && process(NodeProcess.PROGRAMS).isPresent();
  }

  /** The word for programs that work: {@code ready}, or why their agent gets no new tasks. */
  public String workingState() {
    return text(exclusionFile()).orElse("ready");
  }

  public void saveExclusion(Optional<String> exclusion) throws IOException {
    save(exclusionFile(), exclusion);
  }

  private Path exclusionFile() {
    return run.resolve("programs.exclusion");
  }

  /** Asks the supervisor for the time that tasks may need to stop. */
  public void markStopping() throws IOException {
    Files.writeString(run.resolve("programs.stopping"), "");
  }

  /** What tasks lack on this machine; empty: no running agent has checked that. */
  public Optional<List<String>> defects() {
    return process(NodeProcess.PROGRAMS)
        .flatMap(_ -> text(defectsFile()))
        .map(all -> all.lines().toList());
  }

  public void saveDefects(Optional<List<String>> defects) throws IOException {
    save(
        defectsFile(),
        defects.map(all -> all.stream().map(Printable::line).collect(Collectors.joining("\n"))));
  }

  private Path defectsFile() {
    return run.resolve("programs.defects");
  }

  /** Records what hinders the programs now; empty: nothing. */
  public void saveProblem(Optional<String> problem) throws IOException {
    save(problemFile(), problem);
  }

  private static void save(Path file, Optional<String> text) throws IOException {
    if (text.isEmpty()) {
      Files.deleteIfExists(file);
    } else if (!text.equals(text(file))) {
      Files.writeString(file, text.get());
    }
  }

  /** On a full disk, its text is empty. */
  public Optional<String> problem() {
    return text(problemFile());
  }

  private Path problemFile() {
    return run.resolve("programs.problem");
  }

  public Optional<ProcessHandle> process(NodeProcess which) {
    return holders.find(which);
  }

  /** The exit code after which the supervisor has given up. */
  public Optional<String> failure(NodeProcess which) {
    return text(failed(which));
  }

  /** Whether it could not start twice in a row. The supervisor still tries again. */
  boolean keepsFailing(NodeProcess which) {
    return Files.exists(retrying(which));
  }

  void forgetFailures() throws IOException {
    for (NodeProcess each : NodeProcess.values()) {
      Files.deleteIfExists(failed(each));
      Files.deleteIfExists(retrying(each));
    }
  }

  private Path failed(NodeProcess which) {
    return run.resolve(which.label() + ".failed");
  }

  private Path retrying(NodeProcess which) {
    return run.resolve(which.label() + ".retrying");
  }

  LockHolders holders() {
    return holders;
  }

  private static Optional<String> text(Path file) {
    try {
      return Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip());
    } catch (NoSuchFileException unwritten) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path log(NodeProcess which) {
    return logs.resolve(which.label() + ".log");
  }

  /** The last lines of a log, for a message; empty if there is no log. */
  public String tail(NodeProcess which) throws IOException {
    try (InputStream in = Files.newInputStream(log(which))) {
      long _ = in.skip(Math.max(0, Files.size(log(which)) - TAIL_BYTES));
      List<String> lines =
          new String(in.readNBytes(TAIL_BYTES), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.startsWith("\t"))
              .toList();
      List<String> last = lines.subList(Math.max(0, lines.size() - TAIL_LINES), lines.size());
      return "; %s ends with: %s".formatted(log(which), String.join(" | ", last));
    } catch (NoSuchFileException none) {
      return "";
    }
  }
}
