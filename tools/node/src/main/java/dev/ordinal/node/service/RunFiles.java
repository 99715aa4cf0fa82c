package dev.ordinal.node.service;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the supervisor, {@code launcher/node.sh}, records in the folder of a node. */
public final class RunFiles {
  /** Every process of the node has the lock open as this file descriptor. */
  private static final String LOCK_DESCRIPTOR = "9";

  private static final int TAIL_BYTES = 4_096;
  private static final int TAIL_LINES = 2;

  private final Path run;
  private final Path logs;

  public RunFiles(Path dir) {
    this.run = dir.resolve("run");
    this.logs = dir.resolve("logs");
  }

  /** Records that the programs serve. The supervisor takes that back when they end. */
  public void markReady() throws IOException {
    forgetProgramsFailure();
    Files.writeString(run.resolve("programs.ready"), "");
  }

  public boolean isReady() {
    return process(NodeProcess.PROGRAMS).isPresent() && Files.exists(run.resolve("programs.ready"));
  }

  public Optional<ProcessHandle> process(NodeProcess which) {
    return living(which.label());
  }

  /** The exit code after which the supervisor has given the replica up. */
  public Optional<Long> replicaFailure() {
    return number("replica.failed");
  }

  /** Whether the programs cannot start. The supervisor still tries again. */
  boolean programsKeepFailing() {
    return Files.exists(run.resolve("programs.failed"));
  }

  void forgetProgramsFailure() throws IOException {
    Files.deleteIfExists(run.resolve("programs.failed"));
  }

  /** The processes that run, each before those that it would start again. */
  List<ProcessHandle> all() {
    Stream<String> kept =
        Stream.of(NodeProcess.values())
            .flatMap(each -> Stream.of(each.label() + "-keeper", each.label()));
    return Stream.concat(Stream.of("supervisor"), kept)
        .flatMap(name -> living(name).stream())
        .toList();
  }

  private Optional<ProcessHandle> living(String name) {
    return number(name + ".pid").flatMap(ProcessHandle::of).filter(this::holdsLock);
  }

  /** False for a process that has ended, and for a stranger that got its ID after a reboot. */
  boolean holdsLock(ProcessHandle process) {
    try {
      return Files.isSameFile(
          Path.of("/proc", Long.toString(process.pid()), "fd", LOCK_DESCRIPTOR),
          run.resolve("lock"));
    } catch (IOException gone) {
      return false;
    }
  }

  private Optional<Long> number(String file) {
    try {
      return Optional.of(Long.parseLong(Files.readString(run.resolve(file)).strip()));
    } catch (NoSuchFileException | NumberFormatException unwritten) {
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public Path log(NodeProcess which) {
    return logs.resolve(which.label() + ".log");
  }

  /** The last lines of a log, for a message; empty if there is no log. */
  String tail(NodeProcess which) throws IOException {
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
