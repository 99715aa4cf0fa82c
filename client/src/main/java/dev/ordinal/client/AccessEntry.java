package dev.ordinal.client;

/**
 * Any rule of access control: an {@link AccessRule} or an {@link AllocateGrant}. Later releases may
 * add kinds, so a switch over it needs a default. Do not implement it yourself.
 */
public interface AccessEntry {}
