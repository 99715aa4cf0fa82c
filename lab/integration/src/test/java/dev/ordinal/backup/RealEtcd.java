package dev.ordinal.backup;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordinal.local.Ports;
import dev.ordinal.server.certificate.CertificateFolder;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** One member of etcd on loopback. It has a plain port, and one that asks for a certificate. */
final class RealEtcd implements AutoCloseable {
  private final List<Integer> ports = Ports.free(3);
  private final Process process;
  private final ManagedChannel channel;

  /**
   * Skips the test if the program is missing, unless {@code ORDINAL_ETCD} is {@code required}.
   *
   * @param certificate a file of a {@link CertificateFolder}
   */
  RealEtcd(Path folder, Path certificate) throws IOException {
    boolean isInstalled =
        Stream.of(System.getenv("PATH").split(":", -1))
            .anyMatch(each -> Files.isExecutable(Path.of(each).resolve("etcd")));
    assumeTrue(
        isInstalled || "required".equals(System.getenv("ORDINAL_ETCD")),
        "skipped: needs 'etcd' on the PATH");
    String peer = "http://127.0.0.1:" + ports.get(2);
    process =
        new ProcessBuilder(
                "etcd",
                "--data-dir=" + folder.resolve("etcd"),
                "--listen-client-urls=" + url() + "," + tlsUrl(),
                "--advertise-client-urls=" + url(),
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + peer,
                "--initial-cluster=default=" + peer,
                "--cert-file=" + certificate,
                "--key-file=" + certificate,
                "--trusted-ca-file=" + certificate.resolveSibling(CertificateFolder.AUTHORITY),
                "--client-cert-auth",
                "--max-request-bytes=4000000")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("etcd.log").toFile())
            .start();
    channel =
        NettyChannelBuilder.forAddress("127.0.0.1", ports.getFirst())
            .usePlaintext()
            .maxInboundMessageSize(64 << 20)
            .build();
  }

  String url() {
    return "http://127.0.0.1:" + ports.get(0);
  }

  String tlsUrl() {
    return "https://127.0.0.1:" + ports.get(1);
  }

  ManagedChannel channel() {
    return channel;
  }

  @Override
  public void close() {
    channel.shutdownNow();
    Process _ = process.destroyForcibly().onExit().join();
  }
}
