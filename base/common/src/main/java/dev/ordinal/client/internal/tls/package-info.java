/**
 * TLS for all programs: loads certificates, keys and authorities from PEM files. The files may
 * change at any time, and new connections then use the new content.
 */
@Internal
@NullMarked
package dev.ordinal.client.internal.tls;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.NullMarked;
