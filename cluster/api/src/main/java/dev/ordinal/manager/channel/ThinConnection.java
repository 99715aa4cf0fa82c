package dev.ordinal.manager.channel;

import dev.ordinal.client.internal.tls.SocketTls;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.manager.program.Signer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A connection to a manager that carries one channel, for a process that must start quickly. */
public final class ThinConnection {
  /** After a failure the caller tries a {@link ChannelSocket}, which is more patient. */
  private static final int CONNECT_MILLIS = 2_000;

  private final Socket tcp = new Socket(Proxy.NO_PROXY);
  private final URI uri;
  private final InetAddress address;

  private ThinConnection(URI uri, InetAddress address) {
    this.address = address;
    this.uri = uri;
  }

  /**
   * Opens a channel at the first address of the manager that answers. The connection ends with it.
   *
   * @param request a {@link ChannelRequest}
   * @throws ChannelException if the manager refuses
   * @throws IOException if it cannot be reached
   */
  public static MessageChannel open(
      URI manager, Optional<TlsSettings> tls, Optional<Signer> signer, byte[] request)
      throws IOException {
    URI uri = manager.resolve(ChannelRequest.path(request));
    IOException last = new UnknownHostException(uri.getHost());
    for (InetAddress address : InetAddress.getAllByName(uri.getHost())) {
      ThinConnection connection = new ThinConnection(uri, address);
      try {
        return connection.carry(connection.connect(tls, signer), request);
      } catch (ChannelException | RuntimeException refused) {
        connection.close();
        throw refused;
      } catch (IOException unanswered) {
        connection.close();
        last = unanswered;
      }
    }
    throw last;
  }

  private BlockingWebSocket connect(Optional<TlsSettings> tls, Optional<Signer> signer)
      throws IOException {
    boolean isEncrypted = uri.getScheme().equals("https");
    int usualPort = isEncrypted ? 443 : 80;
    int port = uri.getPort() < 0 ? usualPort : uri.getPort();
    tcp.setTcpNoDelay(true);
    tcp.connect(new InetSocketAddress(address, port), CONNECT_MILLIS);
    tcp.setSoTimeout(ChannelSocket.CONNECT_SECONDS * 1_000);
    Socket stream = isEncrypted ? SocketTls.over(tcp, uri.getHost(), tls) : tcp;
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Host", port == usualPort ? uri.getHost() : uri.getHost() + ":" + port);
    signer.ifPresent(known -> known.sign(uri, headers::put));
    BlockingWebSocket socket =
        new BlockingWebSocket(stream.getInputStream(), stream.getOutputStream());
    socket.shakeHands(uri, headers);
    tcp.setSoTimeout(ChannelSocket.SILENCE_SECONDS * 1_000);
    return socket;
  }

  private MessageChannel carry(BlockingWebSocket socket, byte[] request) throws ChannelException {
    ChannelMultiplexer channels = new ChannelMultiplexer(frame -> send(socket, frame), 1);
    MessageChannel channel = channels.open(request);
    channel.onClosed(this::close);
    Thread.ofPlatform().name("channel").daemon().start(() -> read(socket, channels));
    return channel;
  }

  private void send(BlockingWebSocket socket, byte[] frame) {
    try {
      socket.send(frame);
    } catch (IOException lost) {
      close(); // The reader then fails the channel.
    }
  }

  private void read(BlockingWebSocket socket, ChannelMultiplexer channels) {
    try {
      while (channels.size() > 0) {
        channels.received(socket.receive(ChannelMultiplexer.FRAME_BYTES_MAX));
      }
    } catch (IOException lost) {
      close(); // A blocked sender holds the lock of the channel.
      channels.lostManager(uri.getScheme() + "://" + uri.getRawAuthority());
    }
  }

  private void close() {
    try {
      tcp.close();
    } catch (IOException alreadyBroken) {
      // Nothing is left to release.
    }
  }
}
