/** Posts events to webhooks, in order, and repeats them until they are acknowledged. */
@NullMarked
package dev.ordinal.manager.webhooks;

import org.jspecify.annotations.NullMarked;
