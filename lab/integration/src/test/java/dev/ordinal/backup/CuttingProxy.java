package dev.ordinal.backup;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards TCP on loopback, and cuts connections off in the middle of a large transfer. */
final class CuttingProxy implements AutoCloseable {
  private static final int CUT_AFTER_BYTES = 200_000;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final AtomicInteger cutsLeft = new AtomicInteger();

  CuttingProxy(int target) throws IOException {
    Thread.ofVirtual().start(() -> accept(target));
  }

  int port() {
    return listener.getLocalPort();
  }

  /** The next this many large transfers fail. */
  void cut(int times) {
    cutsLeft.set(times);
  }

  int cutsLeft() {
    return cutsLeft.get();
  }

  private void accept(int target) {
    try {
      while (!listener.isClosed()) {
        Socket client = listener.accept();
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        Thread.ofVirtual().start(() -> forward(client, server));
        Thread.ofVirtual().start(() -> forward(server, client));
      }
    } catch (IOException _) {
      // The proxy was closed.
    }
  }

  private void forward(Socket from, Socket to) {
    byte[] buffer = new byte[1 << 14];
    try (from;
        to) {
      long total = 0;
      for (int n; (n = from.getInputStream().read(buffer)) > 0; ) {
        total += n;
        if (total > CUT_AFTER_BYTES && cutsLeft.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
          return;
        }
        to.getOutputStream().write(buffer, 0, n);
      }
    } catch (IOException _) {
      // The other direction has closed both sockets.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
