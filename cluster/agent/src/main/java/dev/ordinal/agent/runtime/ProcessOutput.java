package dev.ordinal.agent.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the output of a process to a file of limited size, and keeps one earlier file. */
final class ProcessOutput {
  static final String FILE = "output";
  static final long FILE_BYTES_MAX = 20L << 20;

  private static final Logger LOG = LoggerFactory.getLogger(ProcessOutput.class);
  private static final int BUFFER_BYTES = 1 << 16;

  /** A descendant that has escaped can keep the pipe open for ever. */
  private static final Duration END_PATIENCE = Duration.ofSeconds(5);

  private final Path file;
  private final Thread copier;
  private boolean hasWarned;

  /** Starts to copy into the container's folder {@code home}. */
  ProcessOutput(Process process, Path home) {
    this.file = home.resolve(FILE);
    // Reading a pipe would block the carrier of a virtual thread.
    this.copier = Thread.ofPlatform().daemon().name("output").unstarted(() -> copy(process));
    copier.start();
  }

  /** Creates the file, unless an earlier run of the container has. */
  static void create(Path home) throws IOException {
    Files.write(
        home.resolve(FILE), new byte[0], StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Waits until the output of the ended processes is in the file. */
  void awaitEnd() throws InterruptedException {
    boolean _ = copier.join(END_PATIENCE);
  }

  private void copy(Process process) {
    try (InputStream pipe = process.getInputStream()) {
      byte[] buffer = new byte[BUFFER_BYTES];
      for (int count = pipe.read(buffer); count >= 0; count = pipe.read(buffer)) {
        append(ByteBuffer.wrap(buffer, 0, count));
      }
    } catch (IOException closed) {
      LOG.atDebug().setCause(closed).log("the output of a process has ended");
    }
  }

  /** Drops what cannot be written, so that a full disk does not block the process. */
  private void append(ByteBuffer bytes) {
    try (FileChannel out =
        FileChannel.open(file, StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS)) {
      int end = bytes.limit();
      while (bytes.position() < end) {
        if (out.size() >= FILE_BYTES_MAX) {
          rotate(out);
        }
        long room = FILE_BYTES_MAX - out.size();
        out.write(bytes.limit(Math.clamp(bytes.position() + room, bytes.position(), end)));
      }
    } catch (IOException e) {
      if (!hasWarned) {
        LOG.atWarn().addKeyValue("file", file).setCause(e).log("output of a task is lost");
      }
      hasWarned = true;
    }
  }

  /** Copies the file: after a rename, the task could put a link in its place. */
  private void rotate(FileChannel out) throws IOException {
    try {
      Files.copy(file, file.resolveSibling(FILE + ".1"), StandardCopyOption.REPLACE_EXISTING);
    } finally {
      out.truncate(0);
    }
  }
}
