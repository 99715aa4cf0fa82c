/**
 * The calls for those who operate a store: its members, its retention, its access rules, its leases
 * and the status of its replicas. {@link dev.ordinal.client.OrdinalClient#admin} is the entry.
 *
 * <pre>{@code
 * MemberList members = client.admin().membership().list();
 * client.admin().retention().hold("export", client.snapshot().order(), Duration.ofHours(1));
 * }</pre>
 */
@NullMarked
package dev.ordinal.client.admin;

import org.jspecify.annotations.NullMarked;
