package dev.ordinal.manager.remote;

import com.google.common.base.Suppliers;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.InterruptHook;
import dev.ordinal.terminal.StoreOptions;
import dev.ordinal.terminal.Verb;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * A verb that works on the store. A caller without the store sends its arguments to a manager,
 * which runs the same code with the rights of the caller's key.
 */
public abstract class ClusterVerb extends Verb {
  @Mixin private Route route = new Route();

  private @Nullable VerbContext ofManager;

  /**
   * Returns the exit code. It may run in a manager, so it must open no file that the caller names.
   */
  protected abstract int run(VerbContext context) throws IOException;

  /** Returns the argument that names the verb's input; {@code -} is standard input. */
  protected Optional<String> inputFile() {
    return Optional.empty();
  }

  /** Opens what the verb reads on the caller's machine. */
  protected InputStream input() throws IOException {
    Optional<String> file = inputFile();
    return file.isPresent() ? VerbClient.open(file.get()) : InputStream.nullInputStream();
  }

  /** Returns whether it may begin again when its manager fails. */
  protected boolean isRepeatable() {
    return false;
  }

  protected final StoreOptions storeOptions() {
    return route;
  }

  @Override
  public final Integer call() throws IOException, InterruptedException {
    try {
      return ofManager == null ? callHere() : runAttributed(ofManager, ofManager::hasCaller);
    } finally {
      out().flush();
      err().flush();
    }
  }

  private int callHere() throws IOException, InterruptedException {
    ParseResult parsed = spec().commandLine().getParseResult();
    Optional<ManagerAccess> manager =
        route.manager(
            parsed.hasMatchedOption("--addresses") || parsed.hasMatchedOption("--secret-key"));
    try (InputStream input = input()) {
      if (manager.isEmpty()) {
        return runOnStore(words(parsed), input);
      }
      try (RemoteCluster remote = manager.get().connect("")) {
        return new VerbClient(remote.channels(), out(), err())
            .run(new VerbCall(spec().qualifiedName(), words(parsed)), input, isRepeatable());
      }
    }
  }

  private int runOnStore(List<String> words, InputStream input) throws IOException {
    AtomicBoolean hasCaller = new AtomicBoolean(true);
    String verb = spec().qualifiedName();
    boolean mayWrite = CommandCall.mayWrite(verb, words);
    try (var _ = new InterruptHook(verb, mayWrite, err(), () -> hasCaller.set(false));
        OrdinalClient client = OrdinalClient.builder(route.addresses()).name("ordinal").build()) {
      // The client closes its mirrors.
      return runAttributed(
          new VerbContext(
              new DirectStore(client),
              Suppliers.memoize(() -> new ClusterStore(client)),
              Rights.ALL,
              input,
              Optional.empty()),
          hasCaller::get);
    }
  }

  private int runAttributed(VerbContext context, BooleanSupplier hasCaller) throws IOException {
    return VerbAttribution.serve(spec(), context, hasCaller, () -> run(context));
  }

  /** Returns the arguments without the local ones. */
  private List<String> words(ParseResult parsed) {
    List<OptionSpec> local = localOptions();
    List<String> words = new ArrayList<>();
    for (OptionSpec option : parsed.matchedOptionsSet()) {
      if (!local.contains(option)) {
        List<String> values =
            option.arity().max() == 0
                ? List.of(Objects.toString(option.getValue()))
                : option.originalStringValues();
        values.forEach(value -> words.add(option.longestName() + "=" + value));
      }
    }
    words.add("--");
    parsed.matchedPositionalsSet().stream()
        .map(ArgSpec::originalStringValues)
        .forEach(words::addAll);
    return words;
  }

  private List<OptionSpec> localOptions() {
    return spec().mixins().values().stream()
        .filter(mixin -> mixin.userObject() instanceof LocalOptions)
        .flatMap(mixin -> mixin.options().stream())
        .toList();
  }

  /** Returns what a thin client must know of the parsed verb; empty if it cannot be told. */
  public final Optional<CommandCall.Offer> offer() {
    return inputFile().filter(String::isEmpty).isPresent()
        ? Optional.empty()
        : Optional.of(new CommandCall.Offer(isRepeatable(), inputFile().orElse("")));
  }

  /** Runs it in the manager that has parsed its words, and returns the exit code. */
  public final int runParsed(VerbContext context, PrintWriter out, PrintWriter err) {
    ofManager = context;
    localOptions().stream().filter(spec().options()::contains).forEach(spec()::remove);
    return CommandLines.runParsed(spec().commandLine().setOut(out).setErr(err), new PlainErrors());
  }

  /** Runs it in a manager, and returns the exit code. The parser then lacks the local options. */
  public final int runFor(VerbCall call, VerbContext context, PrintWriter out, PrintWriter err) {
    ofManager = context;
    CommandLine line =
        CommandLines.ofForwarded(this, new PlainErrors()).setCommandName(call.verb());
    localOptions().forEach(spec()::remove);
    return line.setOut(out).setErr(err).execute(call.words().toArray(String[]::new));
  }
}
