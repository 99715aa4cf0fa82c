/** The demo's schedulers for the options that need the cluster manager's engine. */
@NullMarked
package dev.ordinal.demo.engine;

import org.jspecify.annotations.NullMarked;
