package dev.ordinal.cloud.load;

import dev.ordinal.manager.json.Times;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.HttpVersion;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls the ECS API over a pool of connections. A call is retried at the next manager until one
 * answers. All state belongs to the event loop.
 *
 * <p>The load generator does not use {@code ManagerClient}. The JDK's HTTP client needs much more
 * processor time, which the measured managers on the same machine would lack.
 */
final class ApiClient {
  static final JsonMapper MAPPER = Times.SECONDS.mapper();

  /** The limit of every wait of the load generator without progress. */
  static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final int ANSWER_BYTES_MAX = 16 << 20;
  private static final int RETRY_MILLIS = 50;

  private final EventLoop loop;
  private final List<URI> managers;
  private final String idPrefix = UUID.randomUUID() + "-";
  private final Deque<Call> waiting = new ArrayDeque<>();
  private final Deque<Connection> idle = new ArrayDeque<>();
  private int connections;
  private int preferred;
  private long calls;

  /**
   * @param managers the first one is used while it answers, then the next
   */
  ApiClient(EventLoop loop, List<URI> managers) {
    this.loop = loop;
    this.managers = List.copyOf(managers);
  }

  private record Call(String operation, String body, String id, CompletableFuture<byte[]> answer) {}

  /** Begins a call. The future completes on the event loop, and fails if the call is refused. */
  CompletableFuture<byte[]> send(String operation, Object body) {
    String content = MAPPER.writeValueAsString(body);
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    loop.execute(() -> queue(new Call(operation, content, idPrefix + calls++, answer)));
    return answer;
  }

  /** Calls an operation and waits for its answer. */
  JsonNode call(String operation, Object body) throws InterruptedException {
    return MAPPER.readTree(await(operation, send(operation, body)));
  }

  /** Throws {@link IllegalStateException} if {@code what} fails or takes too long. */
  static <T> T await(String what, Future<T> result) throws InterruptedException {
    try {
      return result.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      throw new IllegalStateException(what + " failed: " + failed.getCause(), failed);
    } catch (TimeoutException late) {
      throw new IllegalStateException(
          "%s is not done after %d s".formatted(what, PATIENCE.toSeconds()), late);
    }
  }

  /** The manager that is called next. */
  URI manager() {
    return managers.get(preferred);
  }

  /** Opens a connection for HTTP to {@link #manager}, with these handlers after the codec. */
  ChannelFuture connect(ChannelHandler... handlers) {
    return new Bootstrap()
        .group(loop)
        .channel(NioSocketChannel.class)
        .handler(
            new ChannelInitializer<Channel>() {
              @Override
              protected void initChannel(Channel channel) {
                channel
                    .pipeline()
                    .addLast(new HttpClientCodec(), new HttpObjectAggregator(ANSWER_BYTES_MAX))
                    .addLast(handlers);
              }
            })
        .connect(manager().getHost(), manager().getPort());
  }

  /** Runs {@code retry} after a pause, unless the load generator is closing. */
  void later(Runnable retry) {
    if (!loop.isShuttingDown()) {
      var _ = loop.schedule(retry, RETRY_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  private void queue(Call call) {
    waiting.add(call);
    dispatch();
  }

  private void dispatch() {
    while (!waiting.isEmpty() && !idle.isEmpty()) {
      idle.removeLast().write(waiting.remove());
    }
    while (!waiting.isEmpty() && connections < LoadPlan.CONNECTIONS_MAX && !loop.isShuttingDown()) {
      new Connection(waiting.remove()).open();
    }
  }

  /** One connection, with at most one call under way. */
  private final class Connection extends SimpleChannelInboundHandler<FullHttpResponse> {
    private final int manager = preferred;
    private @Nullable Call call;

    @SuppressWarnings("NullAway.Init") // set by open()
    private Channel channel;

    Connection(Call first) {
      this.call = first;
    }

    void open() {
      connections++;
      ChannelFuture connecting = connect(this);
      channel = connecting.channel();
      var _ = channel.closeFuture().addListener(_ -> closed());
      var _ =
          connecting.addListener(done -> {
            if (done.isSuccess() && call != null) {
              write(call);
            }
          });
    }

    void write(Call next) {
      call = next;
      FullHttpRequest request =
          new DefaultFullHttpRequest(
              HttpVersion.HTTP_1_1,
              HttpMethod.POST,
              "/",
              ByteBufUtil.writeUtf8(channel.alloc(), next.body()));
      request
          .headers()
          .add(HttpHeaderNames.HOST, managers.get(manager).getAuthority())
          .add(HttpHeaderNames.CONTENT_TYPE, "application/x-amz-json-1.1")
          .addInt(HttpHeaderNames.CONTENT_LENGTH, request.content().readableBytes())
          .add("X-Amz-Target", "AmazonEC2ContainerServiceV20141113." + next.operation())
          .add("amz-sdk-invocation-id", next.id());
      var _ = channel.writeAndFlush(request);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpResponse response) {
      Call answered = call;
      HttpStatusClass status = response.status().codeClass();
      if (answered == null || status == HttpStatusClass.SERVER_ERROR) {
        var _ = context.close();
        return;
      }
      call = null;
      idle.add(this);
      dispatch();
      if (status == HttpStatusClass.SUCCESS) {
        answered.answer().complete(ByteBufUtil.getBytes(response.content()));
      } else {
        String refusal = response.content().toString(StandardCharsets.UTF_8);
        answered.answer().completeExceptionally(new IllegalStateException(refusal));
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable lost) {
      var _ = context.close();
    }

    private void closed() {
      connections--;
      idle.remove(this);
      Call unanswered = call;
      if (unanswered != null) {
        preferred = (manager + 1) % managers.size();
        later(() -> queue(unanswered));
      }
    }
  }
}
