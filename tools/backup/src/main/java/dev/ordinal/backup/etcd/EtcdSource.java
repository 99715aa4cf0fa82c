package dev.ordinal.backup.etcd;

import com.google.protobuf.ByteString;
import dev.ordinal.backup.error.BackupException;
import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.internal.tls.TlsFailure;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.proto.etcd.KVGrpc;
import dev.ordinal.proto.etcd.KeyValue;
import dev.ordinal.proto.etcd.LeaseGrpc;
import dev.ordinal.proto.etcd.LeaseLeasesRequest;
import dev.ordinal.proto.etcd.LeaseStatus;
import dev.ordinal.proto.etcd.LeaseTimeToLiveRequest;
import dev.ordinal.proto.etcd.LeaseTimeToLiveResponse;
import dev.ordinal.proto.etcd.RangeRequest;
import dev.ordinal.proto.etcd.RangeResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** One member of a running etcd. It only reads. Methods throw {@link BackupException}. */
public final class EtcdSource implements AutoCloseable {
  private static final int USUAL_PORT = 2379;

  /** As a key it is the first one, and as the end of a range it means no end. */
  private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

  /** etcd limits a page by keys, not by bytes. A larger page is dropped, and read in parts. */
  private static final int PAGE_BYTES_MAX = 16 << 20;

  private static final int PAGE_BYTES_WANTED = 4 << 20;
  private static final int PAGE_KEYS_MIN = 8;
  private static final int PAGE_KEYS_MAX = 8_192;

  /** gRPC repeats a read during an election, or after a broken connection. */
  private static final Map<String, ?> RETRIES =
      Map.of(
          "name", List.of(Map.of()),
          "retryPolicy",
              Map.of(
                  "maxAttempts",
                  5.0,
                  "initialBackoff",
                  "0.1s",
                  "maxBackoff",
                  "3s",
                  "backoffMultiplier",
                  3.0,
                  "retryableStatusCodes",
                  List.of("UNAVAILABLE")));

  private final String url;
  private final Duration timeout;
  private final ManagedChannel channel;

  /** etcd's present revision, and its number of keys. */
  public record EtcdState(long cluster, long revision, long keys) {}

  /**
   * Connects with the first read.
   *
   * @param url {@code http://HOST:PORT} or {@code https://HOST:PORT}; without a scheme, {@code tls}
   *     decides
   * @param timeout for each request
   */
  public EtcdSource(String url, Optional<TlsSettings> tls, Duration timeout) {
    this.url = url;
    this.timeout = timeout;
    URI uri = parse(url.contains("://") ? url : (tls.isPresent() ? "https://" : "http://") + url);
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(
                uri.getHost(), uri.getPort() < 0 ? USUAL_PORT : uri.getPort())
            .proxyDetector(_ -> null)
            .disableServiceConfigLookUp()
            .defaultServiceConfig(Map.of("methodConfig", List.of(RETRIES)))
            .maxInboundMessageSize(PAGE_BYTES_MAX);
    if (uri.getScheme().equals("https")) {
      TlsSettings settings = tls.orElse(new TlsSettings(null, null, TlsSettings.SYSTEM));
      builder.sslContext(tlsContext(new TlsCredentials(settings)));
    } else if (tls.isPresent()) {
      throw Kind.INVALID.of("%s uses no TLS: write https://, or leave out the --tls options", url);
    } else {
      builder.usePlaintext();
    }
    this.channel = builder.build();
  }

  /** Unlike Ordinal's own connections it also speaks TLS 1.2, the newest in older etcd versions. */
  private static SslContext tlsContext(TlsCredentials credentials) {
    return new JdkSslContext(
        credentials.context(),
        true,
        null,
        SupportedCipherSuiteFilter.INSTANCE,
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            "h2"),
        ClientAuth.NONE,
        new String[] {"TLSv1.3", "TLSv1.2"},
        false);
  }

  private URI parse(String text) {
    try {
      URI uri = URI.create(text);
      if (uri.getHost() != null
          && uri.getUserInfo() == null
          && uri.getPath().matches("/?")
          && List.of("http", "https").contains(uri.getScheme())) {
        return uri;
      }
    } catch (IllegalArgumentException malformed) {
      // It gets the same message as any other wrong address.
    }
    throw Kind.INVALID.of(
        "'%s' is not the address of one etcd member, such as http://127.0.0.1:2379", url);
  }

  /** A linearizable read, so it covers every write that etcd has acknowledged. */
  public EtcdState state() {
    RangeResponse all = read(KVGrpc.getRangeMethod(), allFrom(ZERO).setCountOnly(true).build());
    return new EtcdState(
        all.getHeader().getClusterId(), all.getHeader().getRevision(), all.getCount());
  }

  private static RangeRequest.Builder allFrom(ByteString key) {
    return RangeRequest.newBuilder().setKey(key).setRangeEnd(ZERO);
  }

  /** The IDs of the present leases. etcd keeps no history of them. */
  List<Long> leases() {
    return read(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance())
        .getLeasesList()
        .stream()
        .map(LeaseStatus::getID)
        .toList();
  }

  /** The times of {@code lease}. Its granted time is 0 if it has ended. */
  LeaseTimeToLiveResponse timeToLive(long lease) {
    var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
    return read(LeaseGrpc.getLeaseTimeToLiveMethod(), request);
  }

  /** Passes all keys at {@code revision} to {@code pages}, ascending. */
  void scan(long revision, Consumer<List<KeyValue>> pages) {
    ByteString from = ZERO;
    int limit = PAGE_KEYS_MIN;
    while (true) {
      RangeResponse page;
      try {
        page =
            call(
                KVGrpc.getRangeMethod(),
                allFrom(from).setRevision(revision).setLimit(limit).build());
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() != Status.Code.RESOURCE_EXHAUSTED || limit == 1) {
          throw explained(e);
        }
        limit = Math.max(1, limit / PAGE_KEYS_MIN);
        continue;
      }
      pages.accept(page.getKvsList());
      if (!page.getMore()) {
        return;
      }
      from = page.getKvsList().getLast().getKey().concat(ZERO);
      long fitting = (long) limit * PAGE_BYTES_WANTED / page.getSerializedSize();
      limit = Math.clamp(fitting, 1, Math.min(2 * limit, PAGE_KEYS_MAX));
    }
  }

  private <Q, R> R read(MethodDescriptor<Q, R> method, Q request) {
    try {
      return call(method, request);
    } catch (StatusRuntimeException e) {
      throw explained(e);
    }
  }

  private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
    return ClientCalls.blockingUnaryCall(
        channel, method, CallOptions.DEFAULT.withDeadlineAfter(timeout), request);
  }

  private BackupException explained(StatusRuntimeException failure) {
    Status status = failure.getStatus();
    Throwable cause = status.getCause();
    String why =
        TlsFailure.explain(cause)
            .orElse(cause == null ? status.getDescription() : cause.getMessage());
    return switch (status.getCode()) {
      case OUT_OF_RANGE ->
          Kind.OUT_OF_RANGE.of(
              "etcd compacted its history during the import: stop its clients, and import again");
      case PERMISSION_DENIED, UNAUTHENTICATED, INVALID_ARGUMENT ->
          Kind.REFUSED.of(
              "etcd at %s refuses the import (%s): use --tls-cert with the certificate of a user"
                  + " who may read all keys; passwords are not supported",
              url, why);
      case DEADLINE_EXCEEDED ->
          Kind.UNAVAILABLE.of(
              "etcd at %s did not answer within %d s: check its leader, or raise --timeout",
              url, timeout.toSeconds());
      default ->
          Kind.UNAVAILABLE.of(
              "cannot read etcd at %s (%s): check the address, its scheme and the --tls options",
              url, why);
    };
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
