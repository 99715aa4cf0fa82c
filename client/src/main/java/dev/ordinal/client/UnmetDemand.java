package dev.ordinal.client;

/**
 * A demand that too few candidates could meet. The counts cover all alternatives of the group that
 * failed on a demand.
 *
 * @param demand the index among the row's demands, from 0
 * @param alternative the index among the group's alternatives, from 0
 * @param exhausted how many candidates had too little free
 * @param closed how many candidates were closed
 * @param missing how many candidates were not pools
 * @param taken how much of the exhausted dimension the transaction itself had already taken
 */
public record UnmetDemand(
    Key row, int demand, int alternative, int exhausted, int closed, int missing, long taken) {}
