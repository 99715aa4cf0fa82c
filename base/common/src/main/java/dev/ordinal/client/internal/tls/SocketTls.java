package dev.ordinal.client.internal.tls;

import dev.ordinal.client.tls.TlsSettings;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** TLS for one blocking connection to an HTTP port. Such a port asks for no certificate. */
public final class SocketTls {
  private SocketTls() {}

  /**
   * Encrypts a connected socket. It trusts the same servers as {@link HttpTls#client(Optional)}.
   *
   * @param host the name or address that the server's certificate must have
   * @throws IllegalArgumentException if the files cannot be used
   */
  public static Socket over(Socket connected, String host, Optional<TlsSettings> settings)
      throws IOException {
    SSLSocket socket =
        (SSLSocket)
            context(settings)
                .getSocketFactory()
                .createSocket(connected, host, connected.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  private static SSLContext context(Optional<TlsSettings> settings) throws IOException {
    try {
      if (settings.isEmpty()) {
        return SSLContext.getDefault();
      }
      Material material = Material.withoutIdentity(Material.Texts.read(settings.get()));
      SSLContext context = SSLContext.getInstance("TLSv1.3");
      context.init(
          null, new TrustManager[] {new Trust(material, TlsCredentials.Use.PROGRAM)}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use the TLS certificates: " + e.getMessage(), e);
    }
  }
}
