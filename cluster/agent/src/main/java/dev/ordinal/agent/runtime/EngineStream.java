package dev.ordinal.agent.runtime;

import com.github.dockerjava.transport.SSLConfig;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A connection to the engine that a request has upgraded to a two-way stream. It has a socket of
 * its own, because the engine takes a half-close for the end of input, and docker-java cannot send
 * one.
 *
 * @param halfClose ends {@code output}, and leaves {@code input} open
 */
record EngineStream(InputStream input, OutputStream output, Closeable halfClose, Closeable socket) {
  private static final int HEAD_BYTES_MAX = 16 << 10;

  /** Sends a POST, and returns after the head of the answer. */
  static EngineStream open(URI host, @Nullable SSLConfig tls, String path, JsonNode body)
      throws IOException {
    EngineStream stream = host.getScheme().equals("unix") ? local(host) : remote(host, tls);
    try {
      stream.upgrade(path, body.toString());
      return stream;
    } catch (IOException e) {
      stream.socket().close();
      throw e;
    }
  }

  private static EngineStream local(URI host) throws IOException {
    SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(host.getPath()));
    return new EngineStream(
        new BufferedInputStream(Channels.newInputStream(socket)),
        Channels.newOutputStream(socket),
        socket::shutdownOutput,
        socket);
  }

  private static EngineStream remote(URI host, @Nullable SSLConfig tls) throws IOException {
    SSLContext context;
    try {
      context = tls == null ? null : tls.getSSLContext();
    } catch (GeneralSecurityException e) {
      throw new IOException("the certificates for Docker cannot be used: " + e.getMessage(), e);
    }
    Socket plain = new Socket(host.getHost(), host.getPort());
    Socket socket = context == null ? plain : encrypted(plain, host, context);
    return new EngineStream(
        new BufferedInputStream(socket.getInputStream()),
        socket.getOutputStream(),
        socket::shutdownOutput,
        plain);
  }

  private static Socket encrypted(Socket plain, URI host, SSLContext context) throws IOException {
    SSLSocket socket =
        (SSLSocket)
            context.getSocketFactory().createSocket(plain, host.getHost(), host.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  private void upgrade(String path, String body) throws IOException {
    String request =
        String.join(
            "\r\n",
            "POST " + path + " HTTP/1.1",
            "Host: docker",
            "Connection: Upgrade",
            "Upgrade: tcp",
            "Content-Type: application/json",
            "Content-Length: " + body.getBytes(StandardCharsets.UTF_8).length,
            "",
            body);
    output.write(request.getBytes(StandardCharsets.UTF_8));
    String status = head().lines().findFirst().orElse("");
    if (!status.matches("HTTP/1\\.[01] (101|200).*")) {
      throw new IOException("Docker does not start the command: " + status);
    }
  }

  private String head() throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", Math.max(0, head.length() - "\r\n\r\n".length())) < 0) {
      int next = input.read();
      if (next < 0 || head.length() > HEAD_BYTES_MAX) {
        throw new EOFException("Docker does not answer the request to start the command.");
      }
      head.append((char) next);
    }
    return head.toString();
  }
}
