package dev.ordinal.server.health;

/**
 * Why a replica cannot show its clients new commits.
 *
 * @param lacksLeader whether it only lacks a leader, and works otherwise
 * @param why for people; one line
 */
public record Stall(boolean lacksLeader, String why) {}
