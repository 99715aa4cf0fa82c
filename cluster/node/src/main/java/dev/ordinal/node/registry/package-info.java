/** What the store knows of machines, tokens and profiles. None of it is secret. */
@NullMarked
package dev.ordinal.node.registry;

import org.jspecify.annotations.NullMarked;
