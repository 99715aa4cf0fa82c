package dev.ordinal.chaos.system;

import dev.ordinal.chaos.history.Anomaly;
import dev.ordinal.chaos.history.History;
import dev.ordinal.chaos.history.Judges;
import dev.ordinal.consensus.core.Quota;
import dev.ordinal.consensus.core.Settings;
import dev.ordinal.journal.backup.Beginnings;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.simulation.conditions.Chance;
import dev.ordinal.simulation.conditions.Conditions;
import dev.ordinal.simulation.conditions.NamedConditions;
import dev.ordinal.simulation.conditions.Swarm;
import dev.ordinal.simulation.invariant.Violation;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.simulation.trace.Trace;
import dev.ordinal.simulation.world.World;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What became of one seed.
 *
 * @param digest of everything that happened, the same wherever the seed is run
 * @param events that replicas took
 * @param history as far as it was written down
 * @param wrong what did not hold; empty if everything did
 */
public record SystemRun(
    long seed, long digest, long events, Set<RareEvent> sights, History history, String wrong) {
  /** Transactions are larger than the commands that the simulator itself proposes. */
  private static final int BYTES_FACTOR = 32;

  private static final int CLIENTS_MAX = 8;
  private static final long THINK_MIN = 5 * Conditions.TICK;

  /** Runs {@code seed}; {@code lines}, if not null, gets everything that happens. */
  public static SystemRun of(long seed, @Nullable Consumer<String> lines) {
    Chance chance = Chance.of(seed);
    Conditions conditions = fit(Swarm.draw(chance.split()));
    Trace trace = new Trace(lines);
    // Some histories begin where a restore would put them (I12).
    long begin = Math.floorMod(seed, 4) == 3 ? Beginnings.ORDER_MARGIN : 0;
    StoreApplication application =
        new StoreApplication(conditions, chance.split(), trace, begin, seed);
    String wrong;
    try {
      // The world needs no clients of its own: those of the application are enough.
      Conditions bare = NamedConditions.with(conditions, Map.of("clients", 0L));
      new World(bare, application, chance.split(), trace, new Coverage()).run();
      application.finish();
      List<Anomaly> anomalies = Judges.judge(application.history());
      wrong = anomalies.isEmpty() ? "" : anomalies.getFirst().toString();
    } catch (Violation e) {
      wrong = String.valueOf(e.getMessage());
    } catch (StorageFailure e) {
      // The simulated database damages nothing, so the journal has lost something itself.
      wrong = "what was stored can be read: " + e.getMessage();
    } catch (RuntimeException e) {
      wrong = "nothing fails unexpectedly: " + e;
    }
    return new SystemRun(
        seed, trace.digest(), trace.events(), application.sights(), application.history(), wrong);
  }

  private static Conditions fit(Conditions drawn) {
    Conditions roomy =
        new Conditions(
            new Conditions.Group(drawn.group().members(), roomy(drawn.group().settings())),
            drawn.wire(),
            drawn.storage(),
            drawn.shell(),
            drawn.load(),
            drawn.faults(),
            drawn.safetyTicks(),
            drawn.changes(),
            drawn.crashPoint(),
            drawn.comparison(),
            drawn.lasting());
    return NamedConditions.with(
        roomy,
        Map.of(
            "clients",
            (long) Math.min(drawn.load().clients(), CLIENTS_MAX),
            "thinkMax",
            Math.max(drawn.load().thinkMax(), THINK_MIN)));
  }

  private static Settings roomy(Settings settings) {
    return new Settings(
        settings.timing(),
        settings.commandBytesMax() * BYTES_FACTOR,
        roomy(settings.batch()),
        roomy(settings.queue()),
        roomy(settings.window()),
        settings.recentBytesMax() * BYTES_FACTOR,
        roomy(settings.pipeline()),
        settings.unappliedBytesMax() * BYTES_FACTOR,
        settings.logBytesMax());
  }

  private static Quota roomy(Quota bounds) {
    return new Quota(bounds.countMax(), bounds.bytesMax() * BYTES_FACTOR);
  }
}
