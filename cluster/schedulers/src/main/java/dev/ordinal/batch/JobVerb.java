package dev.ordinal.batch;

import dev.ordinal.batch.model.JobState;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Ownership;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.remote.OneClusterVerb;
import dev.ordinal.manager.remote.VerbContext;
import java.io.IOException;
import java.time.InstantSource;

/** A verb of {@code ordinal batch}. */
abstract class JobVerb extends OneClusterVerb {
  /** Returns the exit code. */
  abstract int run(Jobs jobs, VerbContext context) throws IOException;

  @Override
  protected final int run(VerbContext context) throws IOException {
    OrdinalClient client = context.store().client();
    InstantSource clock = StoreClock.notBehind(client, client.host().clock());
    return run(new Jobs(context.store(), clock, context.rights()), context);
  }

  final String readableCluster(Jobs jobs) {
    return cluster(jobs.rights(), ClusterRight.READ_CLUSTER);
  }

  final String writableCluster(Jobs jobs) {
    Ownership caller = caller(jobs.rights());
    caller.requireWork();
    return caller.cluster();
  }

  final Jobs.Progress progress(String verb) {
    return new ProgressLines(verb, err());
  }

  /** Returns a job. It must be in the cluster of {@code --cluster}, if that is given. */
  final JobState named(Jobs jobs, Catalog seen, String name) {
    JobState state = jobs.known(seen, name);
    requireNamed(name, state.job().request().cluster());
    return state;
  }
}
