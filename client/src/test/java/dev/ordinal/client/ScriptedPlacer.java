package dev.ordinal.client;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.proto.store.v1.Opening;
import dev.ordinal.proto.store.v1.PlaceAnswer;
import dev.ordinal.proto.store.v1.PlaceFrame;
import dev.ordinal.proto.store.v1.PlaceReply;
import dev.ordinal.proto.store.v1.PlacerGrpc;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The placer's door on loopback. It hands each stream to the test, and says only what that says.
 */
final class ScriptedPlacer extends PlacerGrpc.PlacerImplBase implements AutoCloseable {
  private final Server server;
  private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();

  /** One stream. */
  static final class Line implements StreamObserver<PlaceFrame> {
    private final StreamObserver<PlaceReply> replies;
    private final BlockingQueue<PlaceFrame> frames = new LinkedBlockingQueue<>();

    private Line(StreamObserver<PlaceReply> replies) {
      this.replies = replies;
    }

    /** Waits for the opening, and sends the first reply. */
    Opening accept() {
      Opening opening = next().getOpening();
      reply(PlaceReply.newBuilder());
      return opening;
    }

    PlaceFrame next() {
      return Uninterruptibles.takeUninterruptibly(frames);
    }

    void reply(PlaceReply.Builder reply) {
      replies.onNext(reply.build());
    }

    void answer(PlaceAnswer answer) {
      reply(PlaceReply.newBuilder().addAnswers(answer));
    }

    void fail(Throwable status) {
      replies.onError(status);
    }

    @Override
    public void onNext(PlaceFrame frame) {
      frames.add(frame);
    }

    @Override
    public void onError(Throwable error) {}

    @Override
    public void onCompleted() {}
  }

  ScriptedPlacer() {
    try {
      this.server =
          NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
              .addService(this)
              .build()
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String address() {
    return "127.0.0.1:" + server.getPort();
  }

  /** Waits for the next stream. */
  Line line() {
    return Uninterruptibles.takeUninterruptibly(lines);
  }

  @Override
  public StreamObserver<PlaceFrame> place(StreamObserver<PlaceReply> replies) {
    Line line = new Line(replies);
    lines.add(line);
    return line;
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
