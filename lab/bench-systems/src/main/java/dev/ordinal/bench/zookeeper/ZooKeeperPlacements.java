package dev.ordinal.bench.zookeeper;

import com.google.common.collect.Lists;
import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.CompetingScheduler;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.PlacementStore;
import dev.ordinal.bench.system.SystemFailure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs;

/**
 * Bindings in ZooKeeper. Each placement raises the version of its node's row. A cache counts the
 * new bindings, so it knows that version without a read or a watch of that row. A {@code multi}
 * fails as a whole, so a decision is a pipeline: one for all ends, and others for the nodes.
 */
final class ZooKeeperPlacements implements PlacementStore {
  private static final String TASKS = "/task";
  private static final String PREFIX = TASKS + "/";
  private static final int ANY_VERSION = -1;

  private final ZooKeeperDriver driver;

  /** The version of each node when the cache began. */
  private final int[] firstVersions;

  /** It doubles after a decision without refusals, and halves after any other. */
  private volatile int nodesInMulti = 1;

  /** This closes {@code driver}. */
  ZooKeeperPlacements(ZooKeeperDriver driver, int nodes) {
    this.driver = driver;
    this.firstVersions = new int[nodes];
  }

  @Override
  public void createNodes() {
    List<Op> operations =
        Stream.concat(Stream.of(TASKS), nodePaths())
            .map(path -> create(path, new byte[0]))
            .toList();
    unless(Code.NODEEXISTS, operations).join();
  }

  @Override
  public List<Binding> list() {
    return unless(Code.NONODE, List.of(Op.getChildren(TASKS))).join().stream()
        .flatMap(result -> ((OpResult.GetChildrenResult) result).getChildren().stream())
        .map(name -> Binding.parse("", name))
        .toList();
  }

  /** ZooKeeper delivers a change before any later answer, so no position is needed. */
  @Override
  public void follow(Listener listener) {
    List<OpResult> nodes = driver.commit(nodePaths().map(Op::getData).toList()).join();
    Arrays.setAll(
        firstVersions, node -> ((OpResult.GetDataResult) nodes.get(node)).getStat().getVersion());
    driver.watchTree(
        TASKS,
        event -> {
          switch (event.getType()) {
            case NodeCreated ->
                listener.committed(0, List.of(), List.of(Binding.parse(PREFIX, event.getPath())));
            case NodeDeleted ->
                listener.committed(0, List.of(Binding.parse(PREFIX, event.getPath())), List.of());
            default ->
                listener.failed(
                    new SystemFailure("a watch of ZooKeeper may have missed changes: " + event));
          }
        });
  }

  @Override
  public CompletableFuture<Answer> commit(Decision decision) {
    List<CompletableFuture<List<Binding>>> parts = new ArrayList<>();
    if (!decision.ends().isEmpty()) {
      List<Op> ends =
          decision.ends().stream().map(end -> Op.delete(end.key(PREFIX), ANY_VERSION)).toList();
      parts.add(driver.commit(ends).thenApply(_ -> List.of()));
    }
    Lists.partition(decision.byNode(), nodesInMulti).forEach(nodes -> parts.add(place(nodes)));
    return CompletableFuture.allOf(parts.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> {
          List<Binding> placed = parts.stream().flatMap(part -> part.join().stream()).toList();
          int next =
              placed.size() == decision.choices().size() ? 2 * nodesInMulti : nodesInMulti / 2;
          nodesInMulti = Math.clamp(next, 1, CompetingScheduler.BATCH_MAX);
          return new Answer(placed, 0);
        });
  }

  private CompletableFuture<List<Binding>> place(List<List<Decision.Choice>> nodes) {
    List<Op> operations = new ArrayList<>();
    List<Binding> bindings = new ArrayList<>();
    for (List<Decision.Choice> choices : nodes) {
      int node = choices.getFirst().nodes().getFirst();
      int version = firstVersions[node] + choices.getFirst().placementsSeen();
      for (Decision.Choice choice : choices) {
        bindings.add(choice.binding(0));
        operations.add(Op.setData(nodePath(node), new byte[0], version++));
        operations.add(create(bindings.getLast().key(PREFIX), choice.row().toBytes()));
      }
    }
    return unless(Code.BADVERSION, operations)
        .thenApply(results -> results.isEmpty() ? List.of() : bindings);
  }

  /** The results of a {@code multi}; none if it fails with {@code expected}. */
  private CompletableFuture<List<OpResult>> unless(Code expected, List<Op> operations) {
    return driver
        .commit(operations)
        .exceptionallyCompose(failure ->
            failure instanceof KeeperException refusal && refusal.code() == expected
                ? CompletableFuture.completedFuture(List.of())
                : CompletableFuture.failedFuture(failure));
  }

  private Stream<String> nodePaths() {
    return IntStream.range(0, firstVersions.length).mapToObj(ZooKeeperPlacements::nodePath);
  }

  private static String nodePath(int node) {
    return "/node-" + node;
  }

  private static Op create(String path, byte[] value) {
    return Op.create(path, value, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  @Override
  public void close() {
    driver.close();
  }
}
