package dev.ordinal.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.server.certificate.CertificateFolder;
import dev.ordinal.server.certificate.CertificateSubject;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code lab/kubernetes/webhook.sh} checks that the release loads the native library. */
class NativeHandshakesTest {
  private static final CertificateSubject HOST = new CertificateSubject.Node(List.of("127.0.0.1"));

  @TempDir private Path folder;

  @Test
  void thePortUsesBoringSslAndFollowsItsCertificate() throws Exception {
    X509Certificate first = issue();
    TlsSettings files = TlsSettings.of(CertificateFolder.file(folder, HOST));
    HttpTls tls = HttpTls.withNativeHandshakes(new Encryption(new TlsCredentials(files), true));
    InetSocketAddress anywhere = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (HttpListener port =
        HttpListener.start(anywhere, tls::guard, HttpLimits.ofProcess(), _ -> EngineName::new)) {
      HttpResponse<String> answer = get(port, files);
      assertThat(answer.body()).contains(OpenSsl.isAvailable() ? "OpenSslEngine" : "Jdk");
      assertThat(certificateOf(answer)).isEqualTo(first);

      X509Certificate second = issue();
      await().until(() -> certificateOf(get(port, files)).equals(second));
    }
  }

  private X509Certificate issue() {
    return CertificateFolder.open(folder).issue(HOST, Duration.ofDays(30));
  }

  private static HttpResponse<String> get(HttpListener port, TlsSettings files)
      throws IOException, InterruptedException {
    URI uri = URI.create("https://127.0.0.1:" + port.port());
    try (HttpClient client = HttpTls.client(Optional.of(files))) {
      return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  private static Certificate certificateOf(HttpResponse<String> answer) throws IOException {
    return answer.sslSession().orElseThrow().getPeerCertificates()[0];
  }

  private static final class EngineName extends SimpleChannelInboundHandler<FullHttpRequest> {
    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
      String name = context.pipeline().get(SslHandler.class).engine().getClass().getName();
      HttpListener.send(context, HttpListener.text(HttpResponseStatus.OK, name), true);
    }
  }
}
