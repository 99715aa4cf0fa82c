package dev.ordinal.backup;

import dev.ordinal.backup.error.BackupException.Kind;
import dev.ordinal.backup.etcd.EtcdCopy;
import dev.ordinal.backup.etcd.EtcdSource;
import dev.ordinal.server.backup.Restore;
import dev.ordinal.server.backup.RestorePlan;
import dev.ordinal.server.backup.RestoredStore;
import dev.ordinal.server.config.Profile;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.TlsOptions;
import dev.ordinal.terminal.Verb;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ordinal etcd import}. */
@Command(
    name = "import",
    description = {
      "Copies a running etcd into the data directories of a new store, which continues at etcd's"
          + " revision.",
      "Stop etcd's clients first. It does not change etcd, and can be repeated if it is killed."
    })
final class EtcdImportVerb extends Verb {
  @Parameters(
      paramLabel = "URL",
      description = "One member of etcd, such as http://127.0.0.1:2379.")
  private String url = "";

  @Mixin private final NewStore store = new NewStore();
  @Mixin private final TlsOptions tls = new TlsOptions();

  @Within(min = 1, max = 24 * 60 * 60)
  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      converter = Grammar.Seconds.class,
      description = "How long to wait for an answer of etcd (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 30;

  @Option(
      names = "--allow-changes",
      description =
          "Finish even if etcd changes meanwhile. The new store lacks these changes,"
              + " and skips their revisions.")
  private boolean allowsChanges;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  /** {@code etcdRevision} is etcd's after the import. */
  private record Imported(
      String event,
      UUID cluster,
      long revision,
      long etcdRevision,
      long keys,
      long leases,
      List<String> start) {}

  @Override
  public Integer call() {
    store.check();
    if (!store.hasDirectories()) {
      throw usage("name where to make the store: --data DIR");
    }
    try (Output output = new Output(out(), err(), json);
        EtcdSource etcd = new EtcdSource(url, tls.settings(), Duration.ofSeconds(timeoutSeconds))) {
      Imported imported = copy(etcd, output);
      if (imported.etcdRevision() != imported.revision()) {
        output.note(
            ("warning: etcd went on to revision %d during the import, and the new store lacks these"
                    + " changes; if clients made them, stop the clients and import again")
                .formatted(imported.etcdRevision()));
      }
      output.result(imported, () -> text(imported));
    }
    return 0;
  }

  private Imported copy(EtcdSource etcd, Output output) {
    EtcdSource.EtcdState state = etcd.state();
    RestorePlan plan = store.plan(state.revision(), state.revision()).withoutMargin();
    try (Restore restore = new Restore(plan)) {
      new EtcdCopy(etcd, state, restore, Objects.requireNonNullElse(plan.profile(), Profile.SMALL))
          .run(keys -> output.progress("copied %,d of %,d keys".formatted(keys, state.keys())));
      long etcdRevision = etcd.state().revision();
      if (etcdRevision != state.revision() && !allowsChanges) {
        throw Kind.REFUSED.of(
            "etcd went from revision %d to %d during the import: stop its clients and import again;"
                + " if only leases expired, add --allow-changes",
            state.revision(), etcdRevision);
      }
      // etcd has given out revisions that the copy lacks, and may give out more.
      RestoredStore made =
          etcdRevision == state.revision()
              ? restore.finish()
              : restore.finishAbove(Restore.aboveNow(etcdRevision));
      return new Imported(
          "imported",
          made.cluster(),
          state.revision(),
          etcdRevision,
          made.rows(),
          made.leases(),
          store.startCommands(plan, " --listen-etcd HOST:2379"));
    }
  }

  private static String text(Imported made) {
    return """
    imported %s and %s at revision %d as cluster %s
    start it with:
      %s\
    """
        .formatted(
            Output.count(made.keys(), "key"),
            Output.count(made.leases(), "lease"),
            made.revision(),
            made.cluster(),
            String.join("\n  ", made.start()));
  }
}
