/** The DNS protocol and the names of services, for schedulers and agents. */
@NullMarked
package dev.ordinal.manager.dns;

import org.jspecify.annotations.NullMarked;
