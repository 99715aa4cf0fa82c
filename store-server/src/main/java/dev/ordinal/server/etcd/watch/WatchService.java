package dev.ordinal.server.etcd.watch;

import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.server.etcd.call.EtcdBackend;
import dev.ordinal.server.outbound.Outbound;
import io.grpc.ServerMethodDefinition;
import io.grpc.stub.ServerCalls;
import java.util.List;

/** The service {@code etcdserverpb.Watch}. */
public final class WatchService implements AutoCloseable {
  private final EtcdBackend backend;
  private final WatchFigures figures = new WatchFigures();
  private final WatchLoop loop;

  /** Starts its thread. {@code outbound} is the flow control of the port. */
  public WatchService(EtcdBackend backend, Outbound outbound) {
    this.backend = backend;
    this.loop = new WatchLoop(backend.store(), backend.settings().answerBytesMax(), figures);
    outbound.whenRoom(loop::wake);
  }

  public List<ServerMethodDefinition<?, ?>> methods() {
    return List.of(
        ServerMethodDefinition.create(
            WatchGrpc.getWatchMethod(),
            ServerCalls.asyncBidiStreamingCall(
                replies -> new WatchCall(backend, figures, replies, loop::signal))));
  }

  public WatchFigures figures() {
    return figures;
  }

  /** Ends all streams with a status after which clients resume them on another replica. */
  @Override
  public void close() {
    loop.close();
  }
}
