/** The client of the ECS API, for all programs. */
@NullMarked
package dev.ordinal.manager.client;

import org.jspecify.annotations.NullMarked;
