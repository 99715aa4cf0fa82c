package dev.ordinal.agent.runtime;

import com.google.protobuf.ByteString;
import dev.ordinal.agent.runtime.ProcessLauncher.Launched;
import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.TerminalSize;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A further process of a container, with pipes or a pseudo-terminal. */
final class ProcessCommand implements RunningCommand {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessCommand.class);

  private final Launched launched;
  private final Optional<PseudoTerminal> terminal;
  private final OutputStream input;

  private ProcessCommand(Launched launched, Optional<PseudoTerminal> terminal) {
    this.launched = launched;
    this.terminal = terminal;
    this.input = terminal.map(PseudoTerminal::input).orElseGet(launched.process()::getOutputStream);
  }

  static ProcessCommand start(ProcessLauncher launcher, ExecRequest request)
      throws IOException, InterruptedException {
    ExecRequest.Terminal asked = request.terminal();
    if (asked == null) {
      return new ProcessCommand(launcher.launchWithInput(request.command()), Optional.empty());
    }
    PseudoTerminal terminal = new PseudoTerminal(asked.size());
    try {
      return new ProcessCommand(
          launcher.launchOnTerminal(request.command(), terminal.path(), asked.type()),
          Optional.of(terminal));
    } catch (IOException | InterruptedException | RuntimeException e) {
      terminal.close();
      throw e;
    }
  }

  ProcessFamily family() {
    return launched.family();
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    input.write(bytes);
    input.flush();
  }

  @Override
  public void endInput() throws IOException {
    if (terminal.isPresent()) {
      input.write(PseudoTerminal.END_OF_INPUT);
    } else {
      input.close();
    }
  }

  @Override
  public void resize(TerminalSize size) {
    terminal.ifPresent(each -> each.resize(size));
  }

  @Override
  public int awaitExit(Sink sink) throws IOException, InterruptedException {
    Process process = launched.process();
    InputStream output = terminal.map(PseudoTerminal::output).orElseGet(process::getInputStream);
    List<Thread> copiers =
        List.of(
            copy(output, ExecMessage.Output::new, sink),
            copy(process.getErrorStream(), ExecMessage.ErrorOutput::new, sink));
    int code = process.waitFor();
    launched.family().kill(); // Its descendants would keep the output open.
    if (terminal.isPresent()) {
      terminal.get().release();
    }
    for (Thread copier : copiers) {
      copier.join();
    }
    return code;
  }

  /** Reading a pipe would block the carrier of a virtual thread. */
  private static Thread copy(InputStream from, Function<ByteString, ExecMessage> kind, Sink sink) {
    return Thread.ofPlatform()
        .daemon()
        .name("exec output")
        .start(() -> {
          byte[] buffer = new byte[ExecMessage.DATA_BYTES_MAX];
          try {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
              sink.accept(kind.apply(ByteString.copyFrom(buffer, 0, count)));
            }
          } catch (IOException | InterruptedException ended) {
            LOG.atDebug().setCause(ended).log("the output of a command has ended");
          }
        });
  }

  @Override
  public void kill() {
    launched.family().kill();
    launched.process().destroyForcibly(); // Closes the pipes.
    try {
      if (terminal.isPresent()) {
        terminal.get().close();
      }
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("a pseudo-terminal cannot be closed");
    }
  }
}
