package dev.ordinal.agent.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** A registry on loopback with one image, for the user {@code me} with the password {@code pw}. */
public final class TestRegistry implements AutoCloseable {
  private static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
  private static final String LOGIN =
      "Basic " + Base64.getEncoder().encodeToString("me:pw".getBytes(UTF_8));

  private static final String UNAUTHORIZED = "{\"errors\": [{\"code\": \"UNAUTHORIZED\"}]}";

  private final HttpsServer server;

  /** By digest or tag. */
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();

  private final String image;

  public TestRegistry() throws IOException {
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(selfSigned()));
    server.createContext("/v2/", this::serve);
    server.start();
    image = "127.0.0.1:%d/app".formatted(server.getAddress().getPort());
  }

  /** Docker accepts any certificate on loopback. Plain HTTP would cost it a timeout of 10 s. */
  @SuppressWarnings("deprecation") // Its successor needs one more library.
  private static SSLContext selfSigned() throws IOException {
    try {
      var certificate = new io.netty.handler.ssl.util.SelfSignedCertificate("localhost", "EC", 256);
      var builder = SslContextBuilder.forServer(certificate.key(), certificate.cert());
      return ((JdkSslContext) builder.sslProvider(SslProvider.JDK).build()).context();
    } catch (CertificateException e) {
      throw new IOException("cannot make a certificate", e);
    }
  }

  public String image() {
    return image;
  }

  /** Moves the tag {@code latest} to an image that exits with {@code code}; returns its digest. */
  public String push(int code) throws IOException {
    byte[] layer = layer();
    byte[] config =
        """
        {"architecture": "%s", "os": "linux", "config": {"Cmd": ["/sh", "-c", "exit %d"]},
         "rootfs": {"type": "layers", "diff_ids": ["%s"]}}
        """
            .formatted(System.getProperty("os.arch").replace("aarch", "arm"), code, keep(layer))
            .getBytes(UTF_8);
    byte[] manifest =
        """
        {"schemaVersion": 2, "mediaType": "%s",
         "config": {"mediaType": "application/vnd.oci.image.config.v1+json",
                    "digest": "%s", "size": %d},
         "layers": [{"mediaType": "application/vnd.oci.image.layer.v1.tar",
                     "digest": "%s", "size": %d}]}
        """
            .formatted(MANIFEST, keep(config), config.length, keep(layer), layer.length)
            .getBytes(UTF_8);
    files.put("latest", manifest);
    return keep(manifest);
  }

  private static byte[] layer() throws IOException {
    byte[] shell = Files.readAllBytes(Path.of("/bin/busybox"));
    TarArchiveEntry entry = new TarArchiveEntry("sh");
    entry.setMode(0b111_101_101);
    entry.setSize(shell.length);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      tar.putArchiveEntry(entry);
      tar.write(shell);
      tar.closeArchiveEntry();
    }
    return bytes.toByteArray();
  }

  private String keep(byte[] file) {
    String digest = "sha256:" + Hashing.sha256().hashBytes(file);
    files.put(digest, file);
    return digest;
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      byte[] file = files.get(path.substring(path.lastIndexOf('/') + 1));
      if (!LOGIN.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
        exchange.getResponseHeaders().add("WWW-Authenticate", "Basic realm=\"test\"");
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(401, 0);
        exchange.getResponseBody().write(UNAUTHORIZED.getBytes(UTF_8));
      } else if (file == null) {
        exchange.sendResponseHeaders(404, -1);
      } else if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(405, -1); // Both image stores then ask with GET.
      } else {
        exchange.getResponseHeaders().add("Content-Type", MANIFEST);
        exchange.sendResponseHeaders(200, file.length);
        exchange.getResponseBody().write(file);
      }
    }
  }

  /** Makes every further pull fail. */
  public void empty() {
    files.clear();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
