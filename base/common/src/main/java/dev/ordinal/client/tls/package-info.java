/**
 * TLS for all programs: loads certificates, keys and authorities from PEM files. The files may
 * change at any time, and new connections then use the new content.
 */
@NullMarked
package dev.ordinal.client.tls;

import org.jspecify.annotations.NullMarked;
