package dev.ordinal.manager.exec;

import dev.ordinal.manager.protocol.TerminalSize;
import java.io.IOException;
import java.util.EnumSet;
import org.jline.nativ.CLibrary;
import org.jline.terminal.Attributes;
import org.jline.terminal.Attributes.ControlChar;
import org.jline.terminal.Attributes.InputFlag;
import org.jline.terminal.Attributes.LocalFlag;
import org.jline.terminal.Attributes.OutputFlag;
import org.jline.terminal.impl.jni.JniTerminalProvider;
import org.jline.terminal.spi.Pty;
import org.jline.terminal.spi.SystemStream;
import org.jline.utils.Signals;

/** The caller's terminal in raw mode. Closing it restores its settings, and so does a signal. */
final class LocalTerminal implements AutoCloseable {
  private static final int INPUT = 0;
  private static final int OUTPUT = 1;
  private static final TerminalSize USUAL_SIZE = new TerminalSize(80, 24);

  /** As the system has them: JLine's attributes leave some out. */
  private final CLibrary.Termios saved = new CLibrary.Termios();

  private boolean isRestored;

  private LocalTerminal() {}

  /** Whether standard input and output are both a terminal. */
  static boolean isPresent() {
    return CLibrary.isatty(INPUT) == 1 && CLibrary.isatty(OUTPUT) == 1;
  }

  /** The present size, or the usual one if there is no terminal or it does not know. */
  static TerminalSize size() {
    CLibrary.WinSize window = new CLibrary.WinSize();
    int _ = CLibrary.ioctl(OUTPUT, CLibrary.TIOCGWINSZ, window);
    return window.ws_col > 0 && window.ws_row > 0
        ? new TerminalSize(window.ws_col, window.ws_row)
        : USUAL_SIZE;
  }

  /** Enters raw mode, and tells {@code resized} of every change of the size. */
  static LocalTerminal raw(Runnable resized) throws IOException {
    LocalTerminal terminal = new LocalTerminal();
    if (CLibrary.tcgetattr(INPUT, terminal.saved) != 0) {
      throw new IOException("The settings of the terminal cannot be read. Try --no-tty.");
    }
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(terminal::close));
    terminal.enterRawMode();
    Object _ = Signals.register("WINCH", resized);
    return terminal;
  }

  private synchronized void enterRawMode() throws IOException {
    if (isRestored) {
      return;
    }
    Pty device = new JniTerminalProvider().current(SystemStream.Output);
    Attributes raw = device.getAttr();
    raw.setLocalFlags(
        EnumSet.of(
            LocalFlag.ICANON, LocalFlag.ECHO, LocalFlag.ECHONL, LocalFlag.ISIG, LocalFlag.IEXTEN),
        false);
    raw.setInputFlags(
        EnumSet.of(
            InputFlag.IXON,
            InputFlag.ICRNL,
            InputFlag.INLCR,
            InputFlag.IGNCR,
            InputFlag.ISTRIP,
            InputFlag.BRKINT),
        false);
    raw.setOutputFlag(OutputFlag.OPOST, false);
    raw.setControlChar(ControlChar.VMIN, 1);
    raw.setControlChar(ControlChar.VTIME, 0);
    device.setAttr(raw);
  }

  @Override
  public synchronized void close() {
    if (!isRestored) {
      isRestored = true;
      int _ = CLibrary.tcsetattr(INPUT, CLibrary.TCSANOW, saved);
    }
  }
}
