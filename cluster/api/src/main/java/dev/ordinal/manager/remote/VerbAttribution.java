package dev.ordinal.manager.remote;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.StoreException;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.history.ChangedResources;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.UnknownEffectException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Runs a verb under the name of its caller, in a manager or on the store. */
final class VerbAttribution {
  private VerbAttribution() {}

  static int serve(
      CommandSpec verb,
      VerbContext context,
      BooleanSupplier hasCaller,
      ScopedValue.CallableOp<Integer, IOException> body)
      throws IOException {
    OrdinalClient client = context.store().client();
    Optional<VerbContext.InManager> manager = context.manager();
    Attribution request =
        new Attribution(
                client,
                client.host().randomUuid().toString(),
                () -> manager.isPresent() ? context.rights().identity() : identity(client),
                verb.qualifiedName().replaceFirst("^ordinal ", ""),
                ChangedResources::of)
            .onlyWhile(hasCaller)
            .about(() -> subject(verb.commandLine().getParseResult()));
    try {
      return manager.isPresent()
          ? manager.get().refusals().serve(request, body)
          : request.serve(body);
    } catch (EcsException | StoreException failure) {
      boolean isRefusal = failure instanceof EcsException error && !error.isOfTheService();
      throw request.mayHaveCommitted() && !isRefusal
          ? new UnknownEffectException(failure)
          : failure;
    }
  }

  private static String identity(OrdinalClient client) {
    try {
      return client.admin().access().rules().identity();
    } catch (OrdinalException failure) {
      if (failure.kind() != OrdinalException.Kind.INVALID) {
        throw failure;
      }
      return Rights.ALL.identity(); // The replicas are older than access rules.
    }
  }

  /** The first argument is a name. Later ones and the values of options may hold secrets. */
  private static Attribution.Subject subject(ParseResult parsed) {
    return new Attribution.Subject(
        parsed.matchedPositionals().stream()
            .flatMap(each -> each.originalStringValues().stream())
            .limit(1)
            .toList(),
        parsed.matchedOptionsSet().stream()
            .filter(parsed.commandSpec().options()::contains)
            .map(OptionSpec::longestName)
            .collect(Collectors.joining(" ")));
  }
}
