package dev.ordinal.server.rpc;

import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordinal.proto.admin.v1.AdminGrpc;
import dev.ordinal.proto.backup.v1.BackupGrpc;
import dev.ordinal.proto.store.v1.LeaseGrpc;
import dev.ordinal.proto.store.v1.RetentionGrpc;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreFenceTest {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("ordinal-store", Metadata.ASCII_STRING_MARSHALLER);

  @Test
  void aReplicaNamesItsStoreAndRefusesEveryCallForAnother(@TempDir Path folder) {
    try (TestCluster cluster = TestCluster.start(folder, 1)) {
      AtomicReference<Metadata> headers = new AtomicReference<>();
      var first =
          cluster
              .stub(1)
              .withInterceptors(
                  MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()))
              .commit(commit(transaction(put("key", "first"))));
      assertThat(headers.get()).extracting(it -> it.get(HEADER)).isEqualTo(cluster.id().toString());

      Channel astray = meantFor(UUID.randomUUID(), cluster);
      Stream.of(
              StoreGrpc.getServiceDescriptor(),
              LeaseGrpc.getServiceDescriptor(),
              RetentionGrpc.getServiceDescriptor(),
              AdminGrpc.getServiceDescriptor(),
              BackupGrpc.getServiceDescriptor())
          .flatMap(service -> service.getMethods().stream())
          .forEach(method -> {
            StatusRuntimeException end = endOf(astray, method);
            assertThat(reason(end)).as(method.getFullMethodName()).isEqualTo("WRONG_STORE");
            assertThat(end.getTrailers())
                .extracting(it -> it.get(HEADER))
                .isEqualTo(cluster.id().toString());
          });
      var write = commit(transaction(put("key", "second")));
      StatusRuntimeException refusal =
          catchThrowableOfType(
              StatusRuntimeException.class, () -> StoreGrpc.newBlockingStub(astray).commit(write));
      assertThat(reason(refusal)).isEqualTo("WRONG_STORE");

      var second = StoreGrpc.newBlockingStub(meantFor(cluster.id(), cluster)).commit(write);
      assertThat(second.getCommitted().getOrder()).isEqualTo(first.getCommitted().getOrder() + 1);
    }
  }

  private static Channel meantFor(UUID store, TestCluster cluster) {
    Metadata header = new Metadata();
    header.put(HEADER, store.toString());
    return ClientInterceptors.intercept(
        cluster.channel(1), MetadataUtils.newAttachHeadersInterceptor(header));
  }

  /** Starts a call, and sends no request. */
  private static <Q, R> StatusRuntimeException endOf(Channel to, MethodDescriptor<Q, R> method) {
    CompletableFuture<StatusRuntimeException> end = new CompletableFuture<>();
    ClientCall<Q, R> call = to.newCall(method, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            end.complete(status.asRuntimeException(trailers));
          }
        },
        new Metadata());
    call.halfClose();
    return end.join();
  }
}
