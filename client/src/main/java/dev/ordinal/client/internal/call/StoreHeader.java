package dev.ordinal.client.internal.call;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Objects;

/**
 * Names the client's store in each call to one address, and tells {@link StoreIdentity} who has
 * answered. No reply of another store gets past it.
 */
final class StoreHeader implements ClientInterceptor {
  private static final Metadata.Key<String> HEADER =
      Metadata.Key.of("ordinal-store", Metadata.ASCII_STRING_MARSHALLER);

  /** Every error of a replica has details. Those of a connection or a proxy have none. */
  private static final Metadata.Key<byte[]> DETAILS =
      Metadata.Key.of("grpc-status-details-bin", Metadata.BINARY_BYTE_MARSHALLER);

  private final StoreIdentity store;
  private final String address;

  StoreHeader(StoreIdentity store, String address) {
    this.store = store;
    this.address = address;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        Answers<A> answers = new Answers<>(listener, this);
        if (!answers.meant.isEmpty()) {
          headers.put(HEADER, answers.meant);
        }
        super.start(answers, headers);
      }
    };
  }

  private final class Answers<A> extends SimpleForwardingClientCallListener<A> {
    private final ClientCall<?, A> call;
    private final int generation = store.generation();
    private final String meant = store.id();
    private boolean hasHeaders;
    private boolean ended;

    Answers(ClientCall.Listener<A> listener, ClientCall<?, A> call) {
      super(listener);
      this.call = call;
    }

    @Override
    public void onHeaders(Metadata headers) {
      hasHeaders = true;
      String problem = heard(headers);
      if (problem.isEmpty()) {
        super.onHeaders(headers);
      } else {
        end(problem);
      }
    }

    @Override
    public void onMessage(A message) {
      if (generation != store.generation()) {
        end("the store was replaced");
      } else if (!ended) {
        super.onMessage(message);
      }
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      if (ended) {
        return;
      }
      ended = true;
      String problem = "";
      if (!hasHeaders && (trailers.containsKey(HEADER) || trailers.containsKey(DETAILS))) {
        problem = heard(trailers);
      } else if (!hasHeaders) {
        store.missed(address);
      }
      if (problem.isEmpty()) {
        super.onClose(status, trailers);
      } else {
        // Only a call that named its store was refused. Any other has another store's details.
        super.onClose(unavailable(problem), meant.isEmpty() ? new Metadata() : trailers);
      }
    }

    private String heard(Metadata metadata) {
      return store.heard(address, Objects.requireNonNullElse(metadata.get(HEADER), ""));
    }

    private void end(String problem) {
      if (!ended) {
        ended = true;
        call.cancel(problem, null);
        super.onClose(unavailable(problem), new Metadata());
      }
    }
  }

  private static Status unavailable(String problem) {
    return Status.UNAVAILABLE.withDescription(problem);
  }
}
