package dev.ordinal.server.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.peer.v1.SnapshotChunk;
import dev.ordinal.proto.peer.v1.SnapshotFileRequest;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FileDownloadTest {
  private static final String CONTENT = "abc";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private Server server;
  private ManagedChannel channel;

  /** Each call for the file "slow" runs out of time after one byte. Other files never come. */
  private static final class Sender extends SnapshotsGrpc.SnapshotsImplBase {
    @Override
    public void fetch(SnapshotFileRequest request, StreamObserver<SnapshotChunk> chunks) {
      int at = (int) request.getOffset();
      if (at == CONTENT.length()) {
        chunks.onCompleted();
      } else if (request.getFile().equals("slow")) {
        ByteString one = ByteString.copyFromUtf8(CONTENT.substring(at, at + 1));
        chunks.onNext(SnapshotChunk.newBuilder().setContent(one).build());
        chunks.onError(Status.DEADLINE_EXCEEDED.asException());
      }
    }
  }

  @BeforeEach
  void start() throws IOException {
    server =
        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))
            .addService(new Sender())
            .build()
            .start();
    channel = NettyChannelBuilder.forAddress("127.0.0.1", server.getPort()).usePlaintext().build();
  }

  @AfterEach
  void stop() {
    channel.shutdownNow();
    server.shutdownNow();
  }

  @Test
  void aSlowSenderGetsAsManyCallsAsItNeeds() throws IOException {
    download("slow", Duration.ofMinutes(5));
    assertThat(out.toString(StandardCharsets.UTF_8)).isEqualTo(CONTENT);
  }

  @Test
  void aSenderWhoseDiskHangsIsGivenUp() {
    assertThatThrownBy(() -> download("hung", Duration.ofMillis(100)))
        .isInstanceOf(StatusRuntimeException.class);
  }

  private void download(String file, Duration callMax) throws IOException {
    new FileDownload(SnapshotsGrpc.newBlockingStub(channel), callMax)
        .run(SnapshotFileRequest.newBuilder().setFile(file).build(), out, _ -> {});
  }
}
