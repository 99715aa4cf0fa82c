/**
 * The pods of the Helm charts. That of the webhook's chart is a copy of the webhook that also keeps
 * its certificates, and holds a replica of its store. The package {@code seats} decides which store
 * that is. That of the store's chart begins with {@link dev.ordinal.kubernetes.pod.StorePodMain}.
 */
@NullMarked
package dev.ordinal.kubernetes.pod;

import org.jspecify.annotations.NullMarked;
