package dev.ordinal.manager.channel;

import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Queues messages for a websocket of the JDK, which allows only one send at a time. */
public final class SocketSender {
  private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();
  private CompletableFuture<WebSocket> last = opened;

  /** Starts to send. After a failed send, all later messages are dropped. */
  public void open(WebSocket socket) {
    opened.complete(socket);
  }

  public synchronized void text(String message) {
    last = last.thenCompose(socket -> socket.sendText(message, true));
  }

  public synchronized void binary(byte[] message) {
    last = last.thenCompose(socket -> socket.sendBinary(ByteBuffer.wrap(message), true));
  }

  /** Asks the other side to close the connection, after the messages queued so far. */
  synchronized void close() {
    last = last.thenCompose(socket -> socket.sendClose(WebSocket.NORMAL_CLOSURE, ""));
  }
}
