package dev.ordinal.server.outbound;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import dev.ordinal.server.net.SharedPort;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;

/**
 * Writes a gRPC message as DATA frames of its HTTP/2 stream. gRPC itself would buffer the whole
 * message, but the protocol lets frames end anywhere.
 *
 * <p>gRPC does not learn of the message. So its method must be registered as one that streams its
 * replies, which looks the same on the wire.
 */
final class GrpcPieces implements PieceWriter {
  private static final int PREFIX_BYTES = 5;

  private final SharedPort.Http2 connection;
  private final int streamId;

  /**
   * For the call that is starting. The server's direct executor starts it right after its stream.
   */
  GrpcPieces(SharedPort.Http2 connection) {
    if (!connection.channel().eventLoop().inEventLoop()) {
      throw new IllegalStateException("the stream of a call is known only on its event loop");
    }
    this.connection = connection;
    this.streamId = connection.handler().connection().remote().lastStreamCreated();
  }

  @Override
  public Iterator<ByteString> encode(LargeMessage message) {
    ByteBuffer prefix =
        ByteBuffer.allocate(PREFIX_BYTES).putInt(1, Math.toIntExact(message.bytes()));
    List<Iterable<ByteString>> parts = new ArrayList<>();
    parts.add(List.of(ByteString.copyFrom(prefix)));
    add(message, parts);
    return Iterables.concat(parts).iterator();
  }

  /** Protobuf takes the fields of a message in any order. */
  private static void add(LargeMessage message, List<Iterable<ByteString>> parts) {
    switch (message) {
      case LargeMessage.Whole(Message whole) -> parts.add(List.of(whole.toByteString()));
      case LargeMessage.Paged paged -> {
        parts.add(List.of(paged.head().toByteString()));
        parts.add(Iterables.transform(paged.pages(), page -> elements(paged, page)));
      }
      case LargeMessage.Nested(Message head, FieldDescriptor field, var elements) -> {
        parts.add(List.of(head.toByteString()));
        for (LargeMessage element : elements) {
          parts.add(List.of(start(field, element.bytes())));
          add(element, parts);
        }
      }
    }
  }

  private static ByteString elements(LargeMessage.Paged paged, List<? extends Message> page) {
    FieldDescriptor field = paged.field();
    Message.Builder part = paged.head().newBuilderForType();
    if (!page.isEmpty()) {
      part.setField(field, field.isRepeated() ? page : page.getFirst());
    }
    return part.build().toByteString();
  }

  /** The tag and the length before an element. */
  private static ByteString start(FieldDescriptor field, long bytes) {
    byte[] start = new byte[(int) (LargeMessage.elementBytes(bytes) - bytes)];
    CodedOutputStream out = CodedOutputStream.newInstance(start);
    try {
      out.writeTag(field.getNumber(), WireFormat.WIRETYPE_LENGTH_DELIMITED);
      out.writeUInt64NoTag(bytes);
    } catch (IOException e) {
      throw new IllegalArgumentException("the tag of %s is too long".formatted(field), e);
    }
    return ByteString.copyFrom(start);
  }

  @Override
  public void write(ByteBuf piece, boolean last, Runnable written) {
    try {
      connection.channel().eventLoop().execute(() -> writeNow(piece, last, written));
    } catch (RejectedExecutionException stopping) {
      // The connection has closed with its event loop.
    }
  }

  private void writeNow(ByteBuf piece, boolean last, Runnable written) {
    Http2ConnectionHandler handler = connection.handler();
    ChannelHandlerContext context = connection.channel().pipeline().context(handler);
    Http2Stream stream = handler.connection().stream(streamId);
    if (context == null || stream == null || stream.isTrailersSent() || stream.isResetSent()) {
      written.run();
    } else if (!stream.isHeadersSent()) {
      // They are in gRPC's queue, which this event loop is about to write.
      write(piece, last, written);
    } else {
      handler
          .encoder()
          .writeData(context, streamId, piece, 0, false, context.newPromise())
          .addListener(_ -> written.run());
      handler.flush(context);
    }
  }
}
