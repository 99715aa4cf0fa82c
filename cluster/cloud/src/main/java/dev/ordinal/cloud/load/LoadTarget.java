package dev.ordinal.cloud.load;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The programs under load: a store, managers, and schedulers while a phase needs them. */
public interface LoadTarget {
  /** A kind of program. */
  enum Part {
    STORE,
    MANAGERS,
    SERVICES,
    DAEMONS,
    JOBS
  }

  /** Replicas of the store, host:port. */
  List<String> store();

  /** The URLs of the managers. */
  List<URI> managers();

  /** Starts one copy of a scheduler, unless it runs, and waits until it is ready. */
  void startScheduler(Part scheduler) throws IOException, InterruptedException;

  /** Stops all schedulers. */
  void stopSchedulers();

  /** Kills the store's leader, and restarts it. */
  void loseLeader() throws InterruptedException;

  /** Kills the first manager. */
  void loseCopies();

  /** The processor time that the running processes have used so far. */
  Map<Part, Duration> processorTimes();

  /** The resident memory of the last process of this kind, in MiB. */
  long residentMib(Part part) throws IOException;
}
