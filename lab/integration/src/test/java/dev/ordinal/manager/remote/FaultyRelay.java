package dev.ordinal.manager.remote;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;
import javax.net.ServerSocketFactory;

/** Forwards connections to a port of loopback, and loses the answers while a condition holds. */
final class FaultyRelay implements AutoCloseable {
  private final ServerSocket listener;
  private final int target;
  private final Fault fault;
  private final BooleanSupplier isDue;

  enum Fault {
    DISCONNECT,
    SILENCE
  }

  FaultyRelay(int target, Fault fault, BooleanSupplier isDue) throws IOException {
    this(ServerSocketFactory.getDefault(), target, fault, isDue);
  }

  FaultyRelay(ServerSocketFactory sockets, int target, Fault fault, BooleanSupplier isDue)
      throws IOException {
    this.listener = sockets.createServerSocket(0, 0, InetAddress.getLoopbackAddress());
    this.target = target;
    this.fault = fault;
    this.isDue = isDue;
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept() {
    try {
      while (true) {
        Socket caller = listener.accept();
        Thread.startVirtualThread(() -> serve(caller));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  /** A client of the store learns the replica's own address, so it uses the relay as its proxy. */
  private void serve(Socket caller) {
    try (caller;
        Socket server = new Socket(listener.getInetAddress(), target)) {
      byte[] method = caller.getInputStream().readNBytes("CONNECT".length());
      if (new String(method, StandardCharsets.UTF_8).equals("CONNECT")) {
        var head =
            new BufferedReader(
                new InputStreamReader(caller.getInputStream(), StandardCharsets.UTF_8));
        boolean _ = head.lines().anyMatch(String::isEmpty);
        caller.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      } else {
        server.getOutputStream().write(method);
      }
      Thread.startVirtualThread(() -> copyAnswers(server, caller));
      caller.getInputStream().transferTo(server.getOutputStream());
    } catch (IOException closed) {
      // One end has left.
    }
  }

  private void copyAnswers(Socket server, Socket caller) {
    byte[] buffer = new byte[8_192];
    try (caller;
        server) {
      for (int count; (count = server.getInputStream().read(buffer)) >= 0; ) {
        if (!isDue.getAsBoolean()) {
          caller.getOutputStream().write(buffer, 0, count);
        } else if (fault == Fault.DISCONNECT) {
          return;
        }
      }
    } catch (IOException closed) {
      // One end has left.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
