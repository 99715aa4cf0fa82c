package dev.ordinal.manager.remote;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.channel.ThinConnection;
import dev.ordinal.manager.client.AwsEnvironment;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.program.UnknownEffectException;
import dev.ordinal.terminal.Complaint;
import dev.ordinal.terminal.StandardOutput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Sends a command line to a manager without parsing it, and prints the answer. If no manager offers
 * to run it, nothing has happened, and the caller runs its whole program. That program explains
 * wrong arguments and failed connections.
 */
final class ThinClient {
  private final CommandCall call;
  private final List<URI> managers;
  private final PrintWriter out;
  private final PrintWriter err;

  private ThinClient(CommandCall call, List<URI> managers, PrintWriter out, PrintWriter err) {
    this.call = call;
    this.managers = managers;
    this.out = out;
    this.err = err;
  }

  /**
   * Returns the exit code, or nothing if the caller must run the command.
   *
   * @param program such as {@code ordinal batch}
   */
  static OptionalInt run(String program, String... arguments) {
    return run(
        new PrintWriter(System.out, true, StandardCharsets.UTF_8),
        new PrintWriter(System.err, true, StandardCharsets.UTF_8),
        program,
        arguments);
  }

  static OptionalInt run(PrintWriter out, PrintWriter err, String program, String... arguments) {
    if (arguments.length == 0 || arguments[0].startsWith("-") || hasProxy()) {
      return OptionalInt.empty();
    }
    String verb = program + " " + arguments[0];
    List<String> words = List.of(arguments).subList(1, arguments.length);
    CommandCall.Place place = CommandCall.Place.of(verb);
    List<URI> managers;
    try {
      managers = place == CommandCall.Place.CALLER ? List.of() : managers(place, words);
      managers.forEach(RemoteCluster::requireUrl);
    } catch (IllegalArgumentException wrongUrl) {
      return OptionalInt.empty();
    }
    if (managers.isEmpty()) {
      return OptionalInt.empty();
    }
    int columns = CommandCall.columnsFor(verb, words);
    return new ThinClient(new CommandCall(verb, words, columns), managers, out, err).run();
  }

  private OptionalInt run() {
    try {
      return forward();
    } catch (IOException
        | IllegalArgumentException
        | EcsException
        | UnknownEffectException failure) {
      err.println(Printable.line(call.verb() + ": " + Complaint.words(failure)));
      return new PlainErrors().exitCode(failure);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while a manager runs the command", e);
    }
  }

  private static boolean hasProxy() {
    return System.getProperty("https.proxyHost") != null
        || System.getProperty("http.proxyHost") != null
        || Boolean.getBoolean("java.net.useSystemProxies");
  }

  /** Returns the managers to ask, if any. The parser takes no option's name for a value. */
  private static List<URI> managers(CommandCall.Place place, List<String> words) {
    List<URI> named = new ArrayList<>();
    for (int i = 0; i < words.size() && !words.get(i).equals("--"); i++) {
      String[] option = words.get(i).split("=", 2);
      if (CommandCall.LOCAL_OPTIONS.contains(option[0])
          || List.of("-h", "--help").contains(option[0])) {
        return List.of();
      } else if (List.of("--manager", "--endpoint-url").contains(option[0])) {
        String next = i + 1 < words.size() ? words.get(i + 1) : "";
        for (String url : (option.length > 1 ? option[1] : next).split(",", -1)) {
          named.add(URI.create(url));
        }
      }
    }
    return named.isEmpty() && (place == CommandCall.Place.MANAGER || DefaultRoute.isManager())
        ? List.of(DefaultRoute.manager(AwsEnvironment.ofProcess()))
        : named;
  }

  private OptionalInt forward() throws IOException, InterruptedException {
    VerbExchange exchange = new VerbExchange(call.verb(), call.words(), out, err);
    boolean hasReadInput = false;
    while (true) {
      try (MessageChannel channel = open(exchange.words())) {
        Optional<CommandCall.Offer> offer = offer(channel);
        if (offer.isEmpty()) {
          return OptionalInt.empty();
        }
        byte[] input = input(offer.get().file());
        if (!channel.isOpen() && offer.get().file().equals("-")) {
          // A slow pipe has outlasted the manager. The whole program reads the same input.
          System.setIn(new ByteArrayInputStream(input));
          return OptionalInt.empty();
        }
        hasReadInput = !offer.get().file().isEmpty();
        int code = exchange.run(channel, input, offer.get().isRepeatable());
        return OptionalInt.of(StandardOutput.exitCode(call.verb(), code, out, err));
      } catch (ChannelException failure) {
        if (!hasReadInput && !exchange.wasAccepted()) {
          return OptionalInt.empty();
        }
        exchange.pauseOrFail(failure);
      }
    }
  }

  private MessageChannel open(List<String> words) throws ChannelException {
    byte[] request = new CommandCall(call.verb(), words, call.columns()).toRequest();
    if (request.length > VerbCall.WORDS_BYTES_MAX) {
      throw new ChannelException("The command is too long.");
    }
    AwsEnvironment aws = AwsEnvironment.ofProcess();
    List<String> failures = new ArrayList<>();
    for (URI manager : managers) {
      try {
        return ThinConnection.open(manager, aws.tls(managers), aws.signer(), request);
      } catch (ChannelException refused) {
        throw refused;
      } catch (IOException | IllegalArgumentException failure) {
        failures.add("no manager answers at %s (%s)".formatted(manager, failure.getMessage()));
      }
    }
    throw new ChannelException(String.join("; ", failures));
  }

  private Optional<CommandCall.Offer> offer(MessageChannel channel)
      throws ChannelException, InterruptedException {
    try {
      return channel.receive().map(CommandCall.Offer::parse).filter(offer -> maySend(offer.file()));
    } catch (ChannelException failure) {
      if (String.valueOf(failure.getMessage()).contains(ChannelRequest.NO_SUCH_KIND)) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  /** A manager cannot ask for a file that the caller has not meant to send. */
  private boolean maySend(String file) {
    return file.isEmpty()
        || (call.verb().equals("ordinal batch submit-file") && call.words().contains(file));
  }

  private static byte[] input(String file) throws IOException {
    try (InputStream input =
        file.isEmpty() ? InputStream.nullInputStream() : VerbClient.open(file)) {
      return VerbClient.read(input);
    }
  }
}
