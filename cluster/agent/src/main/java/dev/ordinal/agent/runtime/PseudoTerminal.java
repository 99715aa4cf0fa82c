package dev.ordinal.agent.runtime;

import dev.ordinal.manager.protocol.TerminalSize;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import org.jline.nativ.CLibrary;
import org.jline.nativ.JLineLibrary;

/** A pseudo-terminal with the system's default settings. */
final class PseudoTerminal {
  /** Ctrl-D. */
  static final byte END_OF_INPUT = 4;

  private static final int NAME_BYTES = 128;

  private final int masterNumber;
  private final FileDescriptor master;
  private final OutputStream slave;
  private final String path;
  private boolean isClosed;

  PseudoTerminal(TerminalSize size) throws IOException {
    int[] masters = new int[1];
    int[] slaves = new int[1];
    byte[] name = new byte[NAME_BYTES];
    try {
      if (CLibrary.openpty(masters, slaves, name, null, window(size)) != 0) {
        throw new IOException("The instance has no free pseudo-terminal. Try --no-tty.");
      }
    } catch (LinkageError e) {
      throw new IOException("The agent cannot use terminals: %s. Try --no-tty.".formatted(e), e);
    }
    this.masterNumber = masters[0];
    this.master = JLineLibrary.newFileDescriptor(masters[0]);
    this.slave = new FileOutputStream(JLineLibrary.newFileDescriptor(slaves[0]));
    this.path = new String(name, StandardCharsets.US_ASCII).trim();
  }

  private static CLibrary.WinSize window(TerminalSize size) {
    return new CLibrary.WinSize((short) size.rows(), (short) size.columns());
  }

  /** The device that a process opens. */
  String path() {
    return path;
  }

  /** What processes write. A read fails after the last byte, once nobody has the device open. */
  InputStream output() {
    return new FileInputStream(master);
  }

  OutputStream input() {
    return new FileOutputStream(master);
  }

  synchronized void resize(TerminalSize size) {
    if (!isClosed) { // Another file may have the number by now.
      int _ = CLibrary.ioctl(masterNumber, CLibrary.TIOCSWINSZ, window(size));
    }
  }

  /** Closes the agent's own handle of the device, so that {@link #output} can end. */
  void release() throws IOException {
    slave.close();
  }

  synchronized void close() throws IOException {
    isClosed = true;
    release();
    input().close();
  }
}
