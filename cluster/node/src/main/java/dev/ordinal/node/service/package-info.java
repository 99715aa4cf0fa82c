/** Starts and stops the processes of a node, with systemd or without. */
@NullMarked
package dev.ordinal.node.service;

import org.jspecify.annotations.NullMarked;
