package dev.ordinal.agent.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.agent.output.ContainerLog;
import dev.ordinal.agent.output.OutputBatch;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies the standard output and error of a process to the agent's store, in whole lines. */
final class ProcessOutput {
  /** The link in a container's folder that leads to its newest output. */
  static final String FILE = "output";

  private static final Logger LOG = LoggerFactory.getLogger(ProcessOutput.class);

  /** A descendant that has escaped can keep the pipes open for ever. */
  private static final Duration END_PATIENCE = Duration.ofSeconds(3);

  /** An unfinished line, such as a prompt, is stored after this many pauses. */
  private static final int PAUSES_MAX = 100;

  private static final long PAUSE_MILLIS = 5;

  /** Most pipes are quiet. One gets the full buffer when it has filled this one. */
  private static final int FIRST_BUFFER_BYTES = 1 << 10;

  private final Process process;
  private final List<Thread> copiers;

  /** Opens when what waited in standard output at the start is stored. */
  private final CountDownLatch outputBegun = new CountDownLatch(1);

  /** Starts to copy. */
  ProcessOutput(Process process, OutputStore store, String task, String container) {
    this.process = process;
    this.copiers =
        List.of(
            store.startCopier(task, container, this::copyOutput),
            store.startCopier(task, container, this::copyErrors));
  }

  private void copyOutput(ContainerLog log) {
    try {
      copy(process.getInputStream(), LogSource.STDOUT, log);
    } finally {
      outputBegun.countDown();
    }
  }

  /** A process that fails at once has filled both pipes by now. Its error should come last. */
  private void copyErrors(ContainerLog log) {
    Uninterruptibles.awaitUninterruptibly(outputBegun);
    copy(process.getErrorStream(), LogSource.STDERR, log);
  }

  /** Links {@code home} to the output, unless an earlier run of the container has. */
  static void link(Path home, Path output) throws IOException {
    Path link = home.toAbsolutePath().resolve(FILE);
    if (Files.notExists(link, LinkOption.NOFOLLOW_LINKS)) {
      Files.createSymbolicLink(link, output);
    }
  }

  /** Waits until the output of the ended processes is stored. */
  void awaitEnd() throws InterruptedException {
    for (Thread copier : copiers) {
      boolean _ = copier.join(END_PATIENCE);
    }
  }

  private void copy(InputStream stream, LogSource source, ContainerLog log) {
    OutputBatch batch = new OutputBatch();
    byte[] buffer = new byte[FIRST_BUFFER_BYTES];
    int held = 0;
    try (InputStream pipe = stream) {
      if (pipe.available() == 0) {
        outputBegun.countDown();
      }
      int count;
      while ((count = pipe.read(buffer, held, buffer.length - held)) >= 0) {
        held += count;
        if (held == buffer.length && held < OutputBatch.BYTES_MAX) {
          buffer = Arrays.copyOf(buffer, OutputBatch.BYTES_MAX);
          held += pipe.readNBytes(buffer, held, Math.min(pipe.available(), buffer.length - held));
        }
        int whole = endOfLines(buffer, held);
        log.append(batch.add(source, Instant.now(), buffer, 0, whole));
        System.arraycopy(buffer, whole, buffer, 0, held - whole);
        held -= whole;
        outputBegun.countDown();
        if (held > 0 && staysSilent(pipe)) {
          log.append(batch.add(source, Instant.now(), buffer, 0, held));
          held = 0;
        }
      }
    } catch (IOException | InterruptedException closed) {
      LOG.atDebug().setCause(closed).log("the output of a process has ended");
    }
    log.append(batch.add(source, Instant.now(), buffer, 0, held));
  }

  /** The length of the complete lines, and of the full pieces of a long last line. */
  private static int endOfLines(byte[] buffer, int length) {
    int end = length;
    while (end > 0 && buffer[end - 1] != '\n') {
      end--;
    }
    return length - (length - end) % LogEntry.BYTES_MAX;
  }

  private boolean staysSilent(InputStream pipe) throws IOException, InterruptedException {
    for (int i = 0; i < PAUSES_MAX && pipe.available() == 0 && process.isAlive(); i++) {
      Thread.sleep(PAUSE_MILLIS);
    }
    return pipe.available() == 0;
  }
}
