package dev.ordinal.bench.etcd;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import dev.ordinal.bench.faults.Certificates;
import dev.ordinal.bench.faults.FaultedStore;
import dev.ordinal.bench.faults.Hosts;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContext;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * etcd with its default timeouts, and with pre-votes, which are the default since 3.5. Its limits
 * admit the neighbours' work, and it collects garbage less often.
 */
public final class FaultedEtcd implements FaultedStore {
  private static final int CLIENT_PORT = 2379;
  private static final int PEER_PORT = 2380;
  private static final long STORED_BYTES_MAX = 8L << 30;
  private static final int REQUEST_BYTES_MAX = 2 << 20;

  private Path program = Path.of("etcd");
  private int clients;

  /** Thousands of channels share it, because it takes longer to make than a handshake. */
  private final LoadingCache<Certificates, SslContext> contexts =
      CacheBuilder.newBuilder().maximumSize(1).build(CacheLoader.from(FaultedEtcd::context));

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public String locate(@Nullable Path etcd) {
    EtcdProgram found = EtcdProgram.find(etcd);
    program = found.path();
    return found.version();
  }

  @Override
  public List<List<String>> prepare(List<Path> folders, @Nullable Certificates tls) {
    return Hosts.NODES.stream()
        .map(node ->
            Stream.concat(
                    command(node, folders.get(node - 1), tls == null ? "http" : "https"),
                    tls == null ? Stream.empty() : mutualTls(node, tls))
                .toList())
        .toList();
  }

  private Stream<String> command(int node, Path folder, String scheme) {
    return Stream.of(
        "env",
        "GOGC=400",
        program.toString(),
        "--name=node-" + node,
        "--data-dir=" + folder,
        "--pre-vote",
        "--quota-backend-bytes=" + STORED_BYTES_MAX,
        "--max-txn-ops=" + PUTS_MAX,
        "--max-request-bytes=" + REQUEST_BYTES_MAX,
        "--listen-client-urls=" + url(scheme, node, CLIENT_PORT),
        "--advertise-client-urls=" + url(scheme, node, CLIENT_PORT),
        "--listen-peer-urls=" + url(scheme, node, PEER_PORT),
        "--initial-advertise-peer-urls=" + url(scheme, node, PEER_PORT),
        Hosts.NODES.stream()
            .map(each -> "node-%d=%s".formatted(each, url(scheme, each, PEER_PORT)))
            .collect(Collectors.joining(",", "--initial-cluster=", "")));
  }

  private static Stream<String> mutualTls(int node, Certificates tls) {
    return Stream.of("--", "--peer-")
        .flatMap(port ->
            Stream.of(
                port + "cert-file=" + tls.node(node),
                port + "key-file=" + tls.node(node),
                port + "trusted-ca-file=" + tls.authority(),
                port + "client-cert-auth"));
  }

  private static String url(String scheme, int node, int port) {
    return "%s://%s:%d".formatted(scheme, Hosts.address(node), port);
  }

  /** All clients of a process share gRPC's event loops. */
  @Override
  public Client connect(ClientSetup setup) {
    Certificates tls = setup.tls();
    List<NettyChannelBuilder> members =
        Hosts.NODES.stream()
            .map(node -> NettyChannelBuilder.forAddress(Hosts.address(node), CLIENT_PORT))
            .map(to -> tls == null ? to.usePlaintext() : to.sslContext(contexts.getUnchecked(tls)))
            .toList();
    return new RoundRobinClient(members, clients++, setup.timeout());
  }

  private static SslContext context(Certificates tls) {
    try {
      return GrpcSslContexts.forClient()
          .keyManager(tls.client().toFile(), tls.client().toFile())
          .trustManager(tls.authority().toFile())
          .build();
    } catch (SSLException e) {
      throw new UncheckedIOException("cannot use the certificates in " + tls.folder(), e);
    }
  }
}
