package dev.ordinal.server.certificate;

import static dev.ordinal.server.testing.ForeignCertificate.pem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.bouncycastle.asn1.x509.KeyPurposeId.id_kp_serverAuth;

import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.internal.tls.TlsCredentials.Use;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.server.net.CertificateNames;
import dev.ordinal.server.testing.ForeignCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys, chains and authorities as other programs write and renew them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ForeignFilesIT {
  private static final Duration DAY = Duration.ofDays(1);

  /** Longer than the time between two readings of the files. */
  private static final Duration READING = Duration.ofMillis(1_500);

  private final ForeignCertificate root = ForeignCertificate.authority("CN=root");
  private final ForeignCertificate node = ForeignCertificate.of("CN=node").signedBy(root);

  @TempDir private Path dir;

  private TlsCredentials read(String text) throws IOException {
    return new TlsCredentials(TlsSettings.of(Files.writeString(dir.resolve("all.pem"), text)));
  }

  private static List<X509Certificate> chain(ForeignCertificate... all) {
    return Stream.of(all).map(ForeignCertificate::certificate).toList();
  }

  @Test
  void anRsaKeyMayBeInPkcs1() throws IOException {
    ForeignCertificate rsa = ForeignCertificate.of("CN=node").key("RSA").signedBy(root);
    String key = pem(rsa.keys().getPrivate());
    assertThat(key).contains("BEGIN RSA PRIVATE KEY");
    assertThat(read(key + rsa.pem()).chain()).isEqualTo(chain(rsa));
  }

  @Test
  void anEcKeyMayBeInSec1WithItsCurveInsideOrBeside() throws IOException {
    PrivateKey key = node.keys().getPrivate();
    var curve = PrivateKeyInfo.getInstance(key.getEncoded()).getPrivateKeyAlgorithm();
    var secret = ((ECPrivateKey) key).getS();
    var inside = new org.bouncycastle.asn1.sec.ECPrivateKey(256, secret, curve.getParameters());
    var bare = new org.bouncycastle.asn1.sec.ECPrivateKey(256, secret);
    String beside =
        pem(new PemObject("EC PARAMETERS", curve.getParameters().toASN1Primitive().getEncoded()));
    for (String text :
        List.of(
            pem(new PemObject("EC PRIVATE KEY", inside.getEncoded())),
            beside + pem(new PemObject("EC PRIVATE KEY", bare.getEncoded())))) {
      assertThat(read(text + node.pem()).chain()).isEqualTo(chain(node));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"EC PRIVATE KEY", "RSA PRIVATE KEY", "OPENSSH PRIVATE KEY"})
  void aDamagedOrUnsupportedKeyIsNamed(String label) {
    String key = pem(new PemObject(label, new byte[] {0x30, (byte) 0x84, -1, -1, -1, -1}));
    assertThatThrownBy(() -> read(key + node.pem()))
        .hasMessageContainingAll(label, "all.pem", "damaged or not supported");
  }

  @Test
  void aChainIsFoundInAnyOrderAmongTextAndAuthoritiesOfTheSameName() throws IOException {
    var former = ForeignCertificate.of("CN=middle").authority().signedBy(root);
    var middle = ForeignCertificate.of("CN=middle").authority().signedBy(root);
    var own = ForeignCertificate.of("CN=node").key("Ed25519").signedBy(middle);
    String text =
        String.join(
            "Bag Attributes\n", root.pem(), former.pem(), own.keyPem(), middle.pem(), own.pem());
    assertThat(read(text.replace("\n", "\r\n")).chain()).isEqualTo(chain(own, middle));
  }

  @Test
  void aFileThatIsCutOffIsRefused() {
    assertThatThrownBy(() -> read(node.keyPem() + node.pem() + root.pem().substring(0, 100)))
        .hasMessageContaining("is incomplete");
  }

  @Test
  void expiryCoversIntermediatesAndAuthorities() {
    var ending = ForeignCertificate.of("CN=ending").authority().endsIn(DAY);
    for (ForeignCertificate first : List.of(ending.signedBy(root), ending.signedBy(null))) {
      var own = ForeignCertificate.of("CN=node").signedBy(first);
      assertThat(new TlsCredentials(own.write(dir.resolve("own.pem"), first, root)).expiry())
          .contains(first.certificate().getNotAfter().toInstant());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "RSASSA-PSS", "Ed25519", "EC"})
  void certSignsWithAnExistingIntermediateOfAnyAlgorithm(String algorithm) throws IOException {
    var middle = ForeignCertificate.of("CN=middle").authority().key(algorithm).signedBy(root);
    Files.writeString(dir.resolve("ca.pem"), root.pem() + middle.pem());
    Files.writeString(dir.resolve("ca.key"), middle.keyPem());
    CertificateSubject alice = new CertificateSubject.Client("alice");
    var _ = CertificateFolder.open(dir).issue(alice, DAY);

    var issued = new TlsCredentials(TlsSettings.of(CertificateFolder.file(dir, alice)));
    var server = new TlsCredentials(node.write(dir.resolve("node.pem"), root));
    assertThatNoException().isThrownBy(() -> server.verifyCaller(issued.chain()));
  }

  @Test
  void certRefusesAnAuthorityThatCannotSign() throws IOException {
    Files.writeString(dir.resolve("ca.pem"), root.pem());
    Files.writeString(dir.resolve("ca.key"), node.keyPem());
    assertThatThrownBy(() -> CertificateFolder.open(dir)).hasMessageContaining("belongs to no");
    Files.writeString(dir.resolve("ca.pem"), node.pem());
    assertThatThrownBy(() -> CertificateFolder.open(dir)).hasMessageContaining("is no authority");
  }

  @Test
  void theAuthoritiesOfJavaCountOnlyIfTheyAreNamed() {
    Path file = dir.resolve("node.pem");
    var unnamed = new TlsCredentials(node.write(file), Use.PEERS);
    assertThat(unnamed.defect().orElseThrow()).contains("--tls-ca system");
    assertThatThrownBy(() -> unnamed.verifyCaller(chain(node)))
        .hasMessageContaining("the server has no authority");

    var system = new TlsCredentials(new TlsSettings(file, null, Path.of("system")), Use.PEERS);
    assertThat(system.defect()).isEmpty();
    assertThatThrownBy(() -> system.verifyCaller(chain(node)))
        .hasMessageContaining("does not trust");
  }

  @Test
  void aRefusalNamesItsCause() {
    var server = new TlsCredentials(node.write(dir.resolve("node.pem"), root));
    var namesake = ForeignCertificate.authority("CN=root");
    var old = ForeignCertificate.of("CN=old").authority().endsIn(DAY.negated()).signedBy(root);
    assertCause(server, "does not trust", ForeignCertificate.of("CN=a").signedBy(namesake));
    assertCause(server, "has expired ('CN=old'", ForeignCertificate.of("CN=a").signedBy(old), old);
    assertCause(
        server, "not valid yet", ForeignCertificate.of("CN=a").startsIn(DAY).signedBy(root));
    assertCause(
        server, "clientAuth", ForeignCertificate.of("CN=a").only(id_kp_serverAuth).signedBy(root));
  }

  private static void assertCause(TlsCredentials server, String cause, ForeignCertificate... all) {
    assertThatThrownBy(() -> server.verifyCaller(chain(all))).hasMessageContaining(cause);
  }

  @Test
  void aNameIsTheCommonNameOrElseAUri() {
    String uri = "spiffe://example.test/app";
    var both = ForeignCertificate.of("C=DE+CN=app+O=example").uri(uri).signedBy(root);
    assertThat(CertificateNames.ofClient(both.certificate())).contains("app");
    var onlyUri = ForeignCertificate.of("").uri(uri).signedBy(root);
    assertThat(CertificateNames.ofClient(onlyUri.certificate())).contains(uri);
    var onlyHost = ForeignCertificate.of("O=example").signedBy(root);
    assertThat(CertificateNames.ofClient(onlyHost.certificate())).isEmpty();
    assertThat(CertificateNames.ofNode(onlyHost.certificate())).isEqualTo("127.0.0.1");
  }

  @Test
  void aRenewalThatWouldNotWorkIsNotTaken() {
    List<Path> files = Stream.of("usage", "early", "rootless").map(dir::resolve).toList();
    List<TlsCredentials> all =
        files.stream().map(file -> new TlsCredentials(node.write(file, root), Use.PEERS)).toList();
    var serverOnly = ForeignCertificate.of("CN=node").only(id_kp_serverAuth).signedBy(root);
    var unfit = new TlsCredentials(serverOnly.write(files.get(0), root), Use.PEERS);
    var _ = ForeignCertificate.of("CN=node").startsIn(DAY).signedBy(root).write(files.get(1), root);
    var _ = ForeignCertificate.of("CN=node").signedBy(root).write(files.get(2));

    assertThat(unfit.defect().orElseThrow()).contains("lacks the extended key usage clientAuth");
    await()
        .during(READING)
        .until(() -> all.stream().allMatch(each -> each.chain().equals(chain(node))));
  }

  @Test
  void filesMayBeReplacedOneAfterTheOtherOrBehindALink() throws IOException {
    Path data = Files.createSymbolicLink(dir.resolve("..data"), mounted("first", node));
    var settings = new TlsSettings(data.resolve("tls.crt"), data.resolve("tls.key"), null);
    var credentials = new TlsCredentials(settings, Use.PEERS);
    var next = ForeignCertificate.of("CN=node").signedBy(root);

    Files.writeString(data.resolve("tls.crt"), next.pem() + root.pem());
    await().during(READING).until(() -> credentials.chain().equals(chain(node)));

    Path link = Files.createSymbolicLink(dir.resolve("..next"), mounted("second", next));
    Files.move(link, data, StandardCopyOption.ATOMIC_MOVE);
    await().until(() -> credentials.chain().equals(chain(next)));
  }

  private Path mounted(String name, ForeignCertificate own) throws IOException {
    Path folder = Files.createDirectory(dir.resolve(name));
    Files.writeString(folder.resolve("tls.crt"), own.pem() + root.pem());
    Files.writeString(folder.resolve("tls.key"), own.keyPem());
    return folder;
  }
}
