package dev.ordinal.server.etcd;

import static dev.ordinal.server.etcd.Etcd.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.proto.etcd.Event;
import dev.ordinal.proto.etcd.WatchCancelRequest;
import dev.ordinal.proto.etcd.WatchCreateRequest;
import dev.ordinal.proto.etcd.WatchGrpc;
import dev.ordinal.proto.etcd.WatchProgressRequest;
import dev.ordinal.proto.etcd.WatchRequest;
import dev.ordinal.proto.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/** A client's watch stream. It reads a message only when the test asks for one. */
final class Watching implements AutoCloseable {
  private final ClientCall<WatchRequest, WatchResponse> call;

  /** Responses, and then the status. */
  private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();

  Watching(Channel member) {
    call =
        member.newCall(
            WatchGrpc.getWatchMethod(),
            CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(Duration.ofMinutes(2)));
    call.start(
        new ClientCall.Listener<>() {
          @Override
          public void onMessage(WatchResponse response) {
            received.add(response);
          }

          @Override
          public void onClose(Status status, Metadata trailers) {
            received.add(status);
          }
        },
        new Metadata());
  }

  /** The keys that start with {@code name} and a slash. */
  static WatchCreateRequest.Builder under(String name) {
    return WatchCreateRequest.newBuilder().setKey(bytes(name + "/")).setRangeEnd(bytes(name + "0"));
  }

  void ask(WatchCreateRequest.Builder watch) {
    call.sendMessage(WatchRequest.newBuilder().setCreateRequest(watch).build());
  }

  /** Asks for the watch, and waits until it is created. */
  void create(WatchCreateRequest.Builder watch) {
    ask(watch);
    assertThat(next())
        .returns(true, WatchResponse::getCreated)
        .returns(false, WatchResponse::getCanceled);
  }

  void cancel(long id) {
    call.sendMessage(
        WatchRequest.newBuilder()
            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(id))
            .build());
  }

  void requestProgress() {
    call.sendMessage(
        WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build());
  }

  void halfClose() {
    call.halfClose();
  }

  private <T> T take(Class<T> type) {
    call.request(1);
    return received(type);
  }

  private <T> T received(Class<T> type) {
    Object next = Uninterruptibles.takeUninterruptibly(received);
    assertThat(next).isInstanceOf(type);
    return type.cast(next);
  }

  WatchResponse next() {
    return take(WatchResponse.class);
  }

  List<WatchResponse> next(int count) {
    call.request(count);
    return Stream.generate(() -> received(WatchResponse.class)).limit(count).toList();
  }

  Status end() {
    return take(Status.class);
  }

  /** Reads until it has at least {@code count} events. */
  List<Event> events(int count) {
    List<Event> events = new ArrayList<>();
    while (events.size() < count) {
      events.addAll(next().getEventsList());
    }
    return events;
  }

  @Override
  public void close() {
    call.cancel("the test is over", null);
  }
}
