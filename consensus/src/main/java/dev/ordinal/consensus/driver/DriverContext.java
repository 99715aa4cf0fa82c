package dev.ordinal.consensus.driver;

import dev.ordinal.consensus.core.Observation;
import dev.ordinal.consensus.log.LogStore;
import java.util.function.Consumer;

/**
 * The dependencies of a driver. Their creator closes them, after the driver.
 *
 * @param observations receives every observation of the core, on the consensus thread; must not
 *     block
 */
public record DriverContext(
    LogStore log,
    PeerTransport transport,
    Applier applier,
    Snapshots snapshots,
    Answers answers,
    Consumer<Observation> observations,
    Halt halt) {}
