/**
 * The Java client of the store.
 *
 * <p><b>Connect.</b> One client serves a whole program. It finds the leader among the given
 * addresses, and fails over when the leader changes.
 *
 * <pre>{@code
 * List<String> replicas = List.of("127.0.0.1:7411", "127.0.0.1:7412");
 * try (OrdinalClient client = OrdinalClient.builder(replicas).build()) {
 *   …
 * }
 * }</pre>
 *
 * <p><b>Commit.</b> A {@link dev.ordinal.client.Transaction} says what it read, what must hold, and
 * what it changes. Its {@link dev.ordinal.client.Outcome} is the result; expected failures, such as
 * conflicts, are not exceptions.
 *
 * <pre>{@code
 * Key owner = Key.of("owner");
 * Outcome outcome =
 *     client.commit(
 *         Transaction.blind().require(Guard.absent(owner)).put(owner, Value.of("me")).build());
 * if (outcome instanceof Outcome.Refused refused) {
 *   refused.refusals().forEach(refusal -> IO.println(refusal));
 * }
 * }</pre>
 *
 * <p><b>Read.</b> A {@link dev.ordinal.client.Snapshot} reads any number of keys at one order ID.
 *
 * <pre>{@code
 * Optional<String> who = client.snapshot().get(owner).map(row -> row.value().text());
 * }</pre>
 *
 * <p><b>Allocate.</b> A {@link dev.ordinal.client.Pool} has a capacity, from which other rows hold
 * allocations until they are deleted. The store takes the first candidate that fits, so schedulers
 * neither conflict nor overbook. A {@link dev.ordinal.client.PoolWatch} shows what is free.
 *
 * <pre>{@code
 * Key n1 = Key.of("node/n1"), n2 = Key.of("node/n2"), task = Key.of("task/t1");
 * Amounts machine = Amounts.of("cpu", 8_000), size = Amounts.of("cpu", 500);
 * client.commit(Transaction.blind().createPool(n1, machine).createPool(n2, machine).build());
 *
 * Outcome placed =
 *     client.commit(
 *         Transaction.blind().allocate(task, Value.of("web"), Demand.of(size, n1, n2)).build());
 * IO.println(placed.orThrow().poolOf(task));
 * }</pre>
 *
 * <p><b>Read, decide, commit.</b> {@link dev.ordinal.client.OrdinalClient#transact} records what
 * its body reads, and runs the body again if any of that has changed before the commit.
 *
 * <pre>{@code
 * client
 *     .transact(
 *         view -> {
 *           long tasks = view.scan(KeyRange.prefix("task/")).count();
 *           view.put(Key.of("tasks"), Value.of(Long.toString(tasks)));
 *           return tasks;
 *         })
 *     .orThrow();
 * }</pre>
 *
 * <p><b>Groups and alternatives.</b> A transaction of several groups may commit partially ({@link
 * dev.ordinal.client.Policy}); a group may list several alternatives, and the store applies the
 * first that passes validation.
 *
 * <pre>{@code
 * Group place =
 *     Group.builder()
 *         .alternative(Alternative.of(Operation.reallocate(task, Demand.of(machine, n1))))
 *         .alternative(Alternative.of(Operation.reallocate(task, Demand.of(size, n2))))
 *         .build();
 * client.commit(Transaction.blind().group(place).policy(Policy.incremental()).build());
 * }</pre>
 *
 * <p><b>Follow.</b> A {@link dev.ordinal.client.Mirror} keeps a local copy that is, at any moment,
 * the exact state at one order ID.
 *
 * <pre>{@code
 * Mirror nodes = client.mirror(List.of(Key.of("node/")));
 * Mirror.View view = nodes.awaitOrder(outcome.orThrow().order()).join();
 * Value isUp = Value.of(view.get(n1).isPresent() ? "yes" : "no");
 * Outcome next = client.commit(Transaction.reading(view).put(Key.of("up"), isUp).build());
 * }</pre>
 *
 * <p><b>A timeout is not a failure.</b> {@link dev.ordinal.client.Outcome.Unknown} may have taken
 * effect, or may still. Until the timeout, the client retries under the same number in its
 * <em>session</em>, for which the store remembers outcomes, so the store applies the transaction at
 * most once. {@link dev.ordinal.client.OrdinalClient#queryOutcome} looks the outcome up later.
 *
 * <p><b>Operate.</b> {@link dev.ordinal.client.admin} has the calls for members, retention and
 * access rules.
 */
@NullMarked
package dev.ordinal.client;

import org.jspecify.annotations.NullMarked;
