/** An HTTP listener for servers, with limits for clients. */
@NullMarked
package dev.ordinal.manager.listener;

import org.jspecify.annotations.NullMarked;
