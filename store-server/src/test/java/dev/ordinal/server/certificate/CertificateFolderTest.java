package dev.ordinal.server.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.testing.ForeignCertificate;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files of {@code ./ordinal cert}, also after other programs have saved or converted them. */
class CertificateFolderTest {
  @TempDir private Path folder;
  private Path file;
  private String text;

  @BeforeEach
  void issue() throws IOException {
    CertificateSubject node = new CertificateSubject.Node(List.of("a.example"));
    var _ = CertificateFolder.open(folder).issue(node, Duration.ofDays(1));
    file = CertificateFolder.file(folder, node);
    text = Files.readString(file);
  }

  @Test
  void lineEndsAndByteOrderMarksOfWindowsDoNotMatter() throws IOException {
    String windows = "\uFEFF" + text.replace("\n", "\r\n");
    for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE)) {
      Files.writeString(file, windows, charset);
      assertThat(new TlsCredentials(TlsSettings.of(file)).expiry()).as("%s", charset).isPresent();
    }
  }

  @Test
  void aPortServesAKeyThatBoringSslCannotUseWithTheJdk() {
    ForeignCertificate own = ForeignCertificate.of("CN=node").key("Ed25519").signedBy(null);
    TlsCredentials credentials = new TlsCredentials(own.write(file));
    EmbeddedChannel connection = new EmbeddedChannel();
    HttpTls.withNativeHandshakes(new Encryption(credentials, true)).guard(connection);
    byte handshake = 0x16;
    boolean _ = connection.writeInbound(Unpooled.wrappedBuffer(new byte[] {handshake}));
    assertThat(connection.pipeline().get(SslHandler.class).engine().getClass().getName())
        .contains("Jdk");
    boolean _ = connection.finishAndReleaseAll();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n-----END ENCRYPTED PRIVATE KEY-----\n",
        """
        -----BEGIN RSA PRIVATE KEY-----
        Proc-Type: 4,ENCRYPTED

        AAAA
        -----END RSA PRIVATE KEY-----
        """,
      })
  void aKeyWithAPasswordIsRefusedWithTheCommandThatRemovesIt(String key) throws IOException {
    Files.writeString(file, key + text.substring(text.indexOf("-----BEGIN CERTIFICATE")));
    assertThatThrownBy(() -> new TlsCredentials(TlsSettings.of(file)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(
            file + " has a password", "'openssl pkey -in " + file + " -out NEW'", "tls-key");
  }
}
