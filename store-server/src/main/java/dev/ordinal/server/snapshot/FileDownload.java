package dev.ordinal.server.snapshot;

import com.google.protobuf.ByteString;
import dev.ordinal.proto.peer.v1.SnapshotFileRequest;
import dev.ordinal.proto.peer.v1.SnapshotsGrpc.SnapshotsBlockingStub;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.function.IntConsumer;

/**
 * Downloads a file in calls of limited length. A slow sender may take any number of them, but one
 * that sends nothing in a whole call has failed: a hung disk does not break its connection.
 */
record FileDownload(SnapshotsBlockingStub source, Duration callMax) {
  /** Writes the file from the offset of {@code request} on, and reports the size of each chunk. */
  void run(SnapshotFileRequest request, OutputStream out, IntConsumer fetched) throws IOException {
    long offset = request.getOffset();
    while (true) {
      SnapshotFileRequest rest = request.toBuilder().setOffset(offset).build();
      try {
        for (var chunks = source.withDeadlineAfter(callMax).fetch(rest); chunks.hasNext(); ) {
          ByteString content = chunks.next().getContent();
          content.writeTo(out);
          offset += content.size();
          fetched.accept(content.size());
        }
        return;
      } catch (StatusRuntimeException e) {
        // The sender may notice the deadline first, and cancel the call.
        Status.Code code = e.getStatus().getCode();
        boolean isOver = code == Status.Code.DEADLINE_EXCEEDED || code == Status.Code.CANCELLED;
        if (!isOver || offset == rest.getOffset() || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }
}
