package dev.ordinal.manager.secrets;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.program.JsonOption;
import dev.ordinal.manager.remote.AnyClusterOption;
import dev.ordinal.manager.remote.ClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import dev.ordinal.manager.secrets.syntax.SecretReference;
import dev.ordinal.terminal.Verb;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ordinal cluster secret}. No verb prints a value. */
@Command(
    name = "secret",
    mixinStandardHelpOptions = true,
    description = "Stores the secrets and environment files that task definitions name.",
    subcommands = {
      PutSecretVerb.class,
      SecretVerbs.ListVerb.class,
      SecretVerbs.DeleteVerb.class,
      SecretVerbs.CreateKeyVerb.class,
      SecretVerbs.RekeyVerb.class
    })
public final class SecretVerbs {
  /**
   * Returns the secrets, if the caller has the store's right on those that begin with {@code name}.
   */
  static SecretStore secrets(VerbContext context, String name, boolean changes) {
    if (!context.rights().ownsSecret(name)) {
      context.rights().requireKeys(SecretStore.key(name).text(), changes);
    }
    return new SecretStore(context.store().client());
  }

  /** A team lists its own secrets. */
  private static Stream<SecretStore.Stored> listed(VerbContext context) {
    Rights rights = context.rights();
    return rights.teams().isEmpty()
        ? secrets(context, "", false).list()
        : new SecretStore(context.store().client())
            .list()
            .filter(each ->
                rights.ownsSecret(each.name())
                    || rights.hasKeys(SecretStore.key(each.name()).text(), false));
  }

  /** A secret as {@code --json} prints it. A damaged one has no key. */
  private record Line(String name, @Nullable String key, long order) {}

  @Command(name = "list", description = "Lists the names of secrets, and the key of each.")
  static final class ListVerb extends ClusterVerb {
    private static final String ROW = "%-8s  %10s  %s%n";

    @Mixin private JsonOption json = new JsonOption();
    @Mixin private AnyClusterOption cluster = new AnyClusterOption();

    @Override
    protected int run(VerbContext context) {

      cluster.check(context);
      Stream<SecretStore.Stored> secrets = listed(context);
      if (json.isOn()) {
        secrets.forEach(each ->
            json.print(
                new Line(each.name(), each.keyId().orElse(null), each.modifiedAt().value())));
        return 0;
      }
      out().printf(ROW, "KEY", "ORDER ID", "NAME");
      secrets.forEach(each ->
          out()
              .printf(
                  ROW,
                  each.keyId().orElse("damaged"),
                  each.modifiedAt().value(),
                  Printable.of(each.name())));
      return 0;
    }
  }

  @Command(name = "delete", description = "Deletes a secret. Running tasks keep its value.")
  static final class DeleteVerb extends ClusterVerb {
    @Parameters(paramLabel = "NAME", description = "As in 'ordinal cluster secret list'.")
    private String name = "";

    @Mixin private AnyClusterOption cluster = new AnyClusterOption();

    @Override
    protected int run(VerbContext context) throws UnusableSecretException {
      cluster.check(context);
      String stored = SecretReference.parse(name).name();
      if (!secrets(context, stored, true).delete(stored)) {
        throw new UnusableSecretException(
            "there is no secret '%s'; 'ordinal cluster secret list' shows the names", stored);
      }
      out().printf("deleted secret %s%n", stored);
      return 0;
    }
  }

  @Command(name = "create-key", description = "Writes a new key file that only its owner can read.")
  static final class CreateKeyVerb extends Verb {
    @Parameters(paramLabel = "FILE", description = "A file that does not exist yet.")
    private Path file = Path.of("");

    @Override
    public Integer call() throws IOException {
      try {
        out().printf("wrote key %s to %s%n", Keyring.create(file).primaryId(), file);
        return 0;
      } catch (FileAlreadyExistsException _) {
        throw new UnusableSecretException(
            "%s exists, and secrets may need its key; name another file", file);
      }
    }
  }

  @Command(
      name = "rekey",
      description = "Encrypts all secrets with the first key of the key file. It can be repeated.")
  static final class RekeyVerb extends ClusterVerb {
    @Mixin private SecretKeyOption key = new SecretKeyOption();

    @Mixin private AnyClusterOption cluster = new AnyClusterOption();

    @Override
    protected int run(VerbContext context) throws IOException {
      cluster.check(context);
      SecretStore secrets = secrets(context, "", true);
      Keyring keys = key.keys(storeOptions(), context);
      for (String name : secrets.outdated(keys)) {
        try {
          secrets.rekey(name, keys);
          out().printf("encrypted %s anew%n", Printable.of(name));
        } catch (UnusableSecretException unusable) {
          err().println(Printable.of(String.valueOf(unusable.getMessage())));
        }
      }
      // Somebody may have put a secret with the old key meanwhile.
      List<String> left = secrets.outdated(keys);
      if (!left.isEmpty()) {
        throw new UnusableSecretException(
            "%d secrets do not use key %s, such as '%s'; keep the old key, and repeat this",
            left.size(), keys.primaryId(), left.getFirst());
      }
      out().printf("all secrets use key %s%n", keys.primaryId());
      return 0;
    }
  }
}
