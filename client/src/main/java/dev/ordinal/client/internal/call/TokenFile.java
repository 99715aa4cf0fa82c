package dev.ordinal.client.internal.call;

import dev.ordinal.common.TextFile;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors.CheckedForwardingClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends a bearer token with each call. Its file is reread once a second at most, so that another
 * program can renew it.
 *
 * <p>A token and the store's keys are not rotated at the same moment. So after a refusal the file
 * is reread at once, and the call is retried with a newer token, or else with the last accepted
 * one.
 */
public final class TokenFile implements ClientInterceptor {
  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);
  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Path file;

  /** As last read from the file. */
  private String token;

  /** The last token that the store accepted, until it refuses that one. */
  private @Nullable String accepted;

  /** Whether {@link #token} was refused since the file was last read. */
  private boolean refused;

  private long readNanos = System.nanoTime();

  /** Throws {@link IllegalArgumentException} if {@code file} cannot be read. */
  public TokenFile(Path file) {
    this.file = file;
    try {
      this.token = read();
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read the token in " + file + ": " + e, e);
    }
  }

  /**
   * The token file of this process: the system property {@code ordinal.token.file}, or else the
   * environment variable {@code ORDINAL_TOKEN_FILE}.
   */
  public static Optional<Path> ofProcess() {
    String property = System.getProperty("ordinal.token.file");
    String told = property == null ? System.getenv("ORDINAL_TOKEN_FILE") : property;
    return told == null || told.isBlank() ? Optional.empty() : Optional.of(Path.of(told));
  }

  /** A token is visible ASCII. Editors and shells add line breaks and spaces. */
  private String read() throws IOException {
    return TextFile.read(file).replaceAll("[^!-~]", "");
  }

  /** Fails all calls to {@code address}, because the token would cross the network in plaintext. */
  static ClientInterceptor withheldFrom(String address) {
    Status why =
        Status.UNAUTHENTICATED.withDescription(
            "the token was not sent to %s in plaintext, where others could read it: use TLS"
                .formatted(address));
    return new ClientInterceptor() {
      @Override
      public <Q, A> ClientCall<Q, A> interceptCall(
          MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new CheckedForwardingClientCall<>(next.newCall(method, options)) {
          @Override
          protected void checkedStart(Listener<A> listener, Metadata headers)
              throws StatusException {
            throw why.asException();
          }
        };
      }
    };
  }

  /** The token for the next call. */
  synchronized String token() {
    if (System.nanoTime() - readNanos >= LOOK_NANOS) {
      readAgain();
    }
    return refused && accepted != null ? accepted : token;
  }

  /** A file that is missing or empty is being replaced: the token stays in use. */
  private void readAgain() {
    readNanos = System.nanoTime();
    refused = false;
    String found;
    try {
      found = read();
    } catch (IOException unreadable) {
      found = "";
    }
    token = found.isEmpty() ? token : found;
  }

  private synchronized void onAccepted(String shown) {
    if (shown.equals(token)) {
      accepted = shown;
    }
  }

  /** Returns whether there is another token to try. */
  private synchronized boolean onRefused(String shown) {
    if (shown.equals(accepted)) {
      accepted = null;
    }
    readAgain();
    refused = shown.equals(token);
    return !refused || accepted != null;
  }

  @Override
  public <Q, A> ClientCall<Q, A> interceptCall(
      MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
    return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
      @Override
      public void start(Listener<A> listener, Metadata headers) {
        String shown = token();
        headers.put(AUTHORIZATION, "Bearer " + shown);
        super.start(new Watcher<>(listener, shown), headers);
      }
    };
  }

  /** Learns whether the store accepts the token of one call. */
  private final class Watcher<A> extends SimpleForwardingClientCallListener<A> {
    private final String shown;

    Watcher(ClientCall.Listener<A> listener, String shown) {
      super(listener);
      this.shown = shown;
    }

    @Override
    public void onHeaders(Metadata headers) {
      onAccepted(shown);
      super.onHeaders(headers);
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      boolean retries = status.getCode() == Status.Code.UNAUTHENTICATED && onRefused(shown);
      super.onClose(status, retries ? RpcStatus.ofExpiry(status) : trailers);
    }
  }
}
