/** Publishes the targets of services by DNS. */
@NullMarked
package dev.ordinal.services.dns;

import org.jspecify.annotations.NullMarked;
