package dev.ordinal.server.memory;

import static dev.ordinal.server.testing.Requests.bytes;
import static dev.ordinal.server.testing.Requests.commit;
import static dev.ordinal.server.testing.Requests.put;
import static dev.ordinal.server.testing.Requests.reason;
import static dev.ordinal.server.testing.Requests.transaction;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.proto.store.v1.CommitRequest;
import dev.ordinal.proto.store.v1.StoreGrpc;
import dev.ordinal.proto.store.v1.SubscribeRequest;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.testing.TestCluster;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Clients that hold a replica's memory, over real connections. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientMemoryIT {
  private static final int MIB = 1 << 20;

  private final List<ManagedChannel> channels = new ArrayList<>();
  private CompletableFuture<StatusRuntimeException> firstEnd = new CompletableFuture<>();
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster = TestCluster.start(folder, 1);
  }

  @AfterEach
  void othersAreServedAndAllMemoryIsReturned() {
    assertThat(cluster.stub(1).commit(commit(transaction(put("a", "1")))).hasCommitted()).isTrue();
    channels.forEach(ManagedChannel::shutdownNow);
    channels.clear();
    await().until(() -> ledger().heapBytes() < MIB);
    firstEnd = new CompletableFuture<>();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  private Ledger ledger() {
    return cluster.server(1).outbound().memory();
  }

  private ManagedChannel client() {
    HostPort address = cluster.server(1).address();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(address.host(), address.port()).usePlaintext().build();
    channels.add(channel);
    return channel;
  }

  /** A call that sends each message at once, without saying that it has sent all. */
  private <Q, A> ClientCall<Q, A> begin(ManagedChannel client, MethodDescriptor<Q, A> method) {
    CompletableFuture<StatusRuntimeException> end = firstEnd;
    var streaming = method.toBuilder().setType(MethodDescriptor.MethodType.BIDI_STREAMING).build();
    ClientCall<Q, A> call = client.newCall(streaming, CallOptions.DEFAULT);
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onClose(Status status, Metadata trailers) {
            end.complete(status.asRuntimeException(trailers));
          }
        },
        new Metadata());
    return call;
  }

  /** The requests arrive in turn. Interleaved ones would be refused while they are partial. */
  @Test
  void aConnectionThatHoldsTooManyUnfinishedCallsIsClosed() {
    long before = ledger().shed();
    CommitRequest large = commit(transaction(put("large", "v".repeat(MIB / 4))));
    ManagedChannel client = client();
    for (int i = 1; i <= 240 && ledger().shed() == before; i++) {
      long held = (long) MIB / 4 * i;
      begin(client, StoreGrpc.getCommitMethod()).sendMessage(large);
      await().until(() -> ledger().shed() > before || ledger().heapBytes() >= held);
    }
    await().until(() -> ledger().shed() > before);
  }

  @Test
  void theRequestOfASubscriptionCountsUntilItEnds() {
    SubscribeRequest.Builder large = SubscribeRequest.newBuilder();
    for (int i = 0; i < 256; i++) {
      large.addPrefixes(bytes("%04d".formatted(i).repeat(1_000)));
    }
    ManagedChannel client = client();
    for (int i = 1; i <= 40 && !firstEnd.isDone(); i++) {
      long held = 2L * MIB * i;
      ClientCall<SubscribeRequest, ?> call = begin(client, StoreGrpc.getSubscribeMethod());
      call.request(1_000);
      call.sendMessage(large.build());
      call.halfClose();
      await().until(() -> firstEnd.isDone() || ledger().heapBytes() >= held);
    }
    await().until(firstEnd::isDone);
    assertThat(reason(firstEnd.join())).isEqualTo("OVERLOADED");
  }

  @Test
  void callsOfAllConnectionsTogetherAreBounded() {
    for (int i = 0; i < 5; i++) {
      ManagedChannel client = client();
      for (int call = 0; call < 4_000; call++) {
        begin(client, StoreGrpc.getReadMethod());
      }
    }
    await().until(firstEnd::isDone);
    assertThat(reason(firstEnd.join())).isEqualTo("OVERLOADED");
  }

  @Test
  void aConnectionCountsBeforeItHasSentAnything() throws IOException {
    HostPort address = cluster.server(1).address();
    assertThat(cluster.status(1)).isNotNull();
    await().until(() -> ledger().openConnections() == 1);
    try (Socket _ = new Socket(address.host(), address.port())) {
      await().until(() -> ledger().openConnections() == 2);
    }
  }
}
