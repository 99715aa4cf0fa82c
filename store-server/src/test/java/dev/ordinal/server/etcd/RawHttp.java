package dev.ordinal.server.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import dev.ordinal.server.net.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import javax.net.SocketFactory;

/** An HTTP/1.1 connection that sends any header, and reads a stream chunk by chunk. */
final class RawHttp implements AutoCloseable {
  private final Socket socket;
  private final BufferedReader in;

  RawHttp(SocketFactory sockets, HostPort address) throws IOException {
    socket = sockets.createSocket(address.host(), address.port());
    socket.setSoTimeout(60_000);
    in =
        new BufferedReader(
            new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
  }

  /** Returns as {@link #response} does. */
  String post(String path, String body, String... headers) throws IOException {
    send("POST " + path, body, headers);
    return response();
  }

  void send(String request, String body, String... headers) throws IOException {
    String lines = headers.length == 0 ? "Host: localhost" : String.join("\r\n", headers);
    socket
        .getOutputStream()
        .write(
            "%s HTTP/1.1\r\n%s\r\nContent-Length: %d\r\n\r\n%s"
                .formatted(request, lines, body.length(), body)
                .getBytes(StandardCharsets.US_ASCII));
  }

  /** The status code, a space, and the body if its length is known. */
  String response() throws IOException {
    String status = in.readLine().substring("HTTP/1.1 ".length(), "HTTP/1.1 200 ".length());
    int length = 0;
    for (String line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
      if (Ascii.toLowerCase(line).startsWith("content-length: ")) {
        length = Integer.parseInt(line.substring("content-length: ".length()));
      }
    }
    return status + read(length);
  }

  /** Empty at the end of the stream. */
  String chunk() throws IOException {
    String chunk = read(Integer.parseInt(in.readLine(), 16));
    var _ = in.readLine();
    return chunk;
  }

  private String read(int length) throws IOException {
    CharBuffer text = CharBuffer.allocate(length);
    while (text.hasRemaining()) {
      assertThat(in.read(text)).as("more of the body").isPositive();
    }
    return text.flip().toString();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
