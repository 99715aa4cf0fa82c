/** Keeps a machine in its cluster's network, probes its peers, and answers for names. */
@NullMarked
package dev.ordinal.agent.network;

import org.jspecify.annotations.NullMarked;
