package dev.ordinal.manager;

import dev.ordinal.manager.agents.Caller;
import dev.ordinal.manager.agents.CallerService;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.metrics.UsageService;
import dev.ordinal.manager.program.PlainErrors;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.CommandCall;
import dev.ordinal.terminal.CommandLines;
import dev.ordinal.terminal.Screen;
import dev.ordinal.terminal.Verb;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import tools.jackson.databind.JsonNode;

/** Parses the command lines of thin clients, and runs those that need nothing else of them. */
record CommandService(VerbService verbs, Supplier<EcsApi> api, UsageService usage)
    implements CallerService {
  @Override
  public void serve(Caller caller, JsonNode request, MessageChannel channel)
      throws ChannelException, InterruptedException {
    CommandCall call = ChannelRequest.read(request, CommandCall.class);
    Verb verb = VerbClasses.create(call.verb(), Verb.class).orElse(null);
    if (verb instanceof TableVerb<?> listing && parses(listing, call)) {
      list(listing, caller, call.columns(), channel);
    } else if (verb instanceof ClusterVerb onStore && parses(onStore, call)) {
      Optional<CommandCall.Offer> offer = onStore.offer();
      if (offer.isPresent()) {
        channel.send(offer.get().toBytes());
        verbs.run(caller, channel, call.columns(), onStore::runParsed);
      }
    }
  }

  /** The parser lacks the local options, because they act on its process while it reads them. */
  private static boolean parses(Verb verb, CommandCall call) {
    CommandLine line = CommandLines.of(verb, new PlainErrors()).setCommandName(call.verb());
    CommandSpec spec = line.getCommandSpec();
    CommandCall.LOCAL_OPTIONS.stream()
        .map(spec::findOption)
        .filter(Objects::nonNull)
        .forEach(spec::remove);
    return spec.subcommands().isEmpty() && CommandLines.accepts(line, call.words());
  }

  /**
   * A listing only reads, so it runs before the offer. After a failure the caller asks the API,
   * which records a refusal, and it can try its other managers.
   */
  private void list(TableVerb<?> listing, Caller caller, int columns, MessageChannel channel)
      throws ChannelException, InterruptedException {
    StringWriter rows = new StringWriter();
    StringWriter notes = new StringWriter();
    ListingSource source = new ListingSource.InManager(api.get(), usage, caller);
    int code =
        Screen.runForCaller(
            columns,
            () -> listing.runParsed(source, new PrintWriter(rows), new PrintWriter(notes)));
    if (code == 0) {
      channel.send(new CommandCall.Offer(false, "").toBytes());
      verbs.run(
          caller,
          channel,
          columns,
          (_, out, err) -> {
            out.append(rows.getBuffer()).flush();
            err.append(notes.getBuffer()).flush();
            return 0;
          });
    }
  }
}
