/** The demo's tasks, policies and checks for the shared scheduler, with a pool for each node. */
@NullMarked
package dev.ordinal.demo.pool;

import org.jspecify.annotations.NullMarked;
