package dev.ordinal.bench.valkey;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dev.ordinal.bench.database.Database;
import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Decision;
import dev.ordinal.bench.placement.Resources;
import io.valkey.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Calls {@code place.lua}, which describes the keys and the arguments. */
final class ValkeyDatabase implements Database {
  private static final byte[] FREE = "free".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] TASKS = "tasks".getBytes(StandardCharsets.US_ASCII);
  private static final int RESOURCES_BYTES = 3 * Integer.BYTES;
  private static final int TASK_BYTES = Long.BYTES + RESOURCES_BYTES + Integer.BYTES;

  private final SyncingClient client;
  private final ClusterTrace trace;
  private final byte[] script;

  /** This closes {@code client}. */
  ValkeyDatabase(SyncingClient client, ClusterTrace trace) {
    this.client = client;
    this.trace = trace;
    try (InputStream source = ValkeyDatabase.class.getResourceAsStream("place.lua")) {
      this.script = client.direct().scriptLoad(Objects.requireNonNull(source).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the script for Valkey", e);
    }
  }

  @Override
  public void createNodes() {
    ByteBuffer capacities = ByteBuffer.allocate(RESOURCES_BYTES * trace.nodes().size());
    trace.nodes().forEach(node -> put(capacities, node));
    client.write(pipeline -> pipeline.setnx(FREE, capacities.array())).get();
  }

  private static ByteBuffer put(ByteBuffer buffer, Resources resources) {
    return buffer
        .putInt(Math.toIntExact(resources.cpuMilli()))
        .putInt(Math.toIntExact(resources.memoryMib()))
        .putInt(Math.toIntExact(resources.gpuMilli()));
  }

  @Override
  public List<Binding> bindings() {
    return client.direct().hgetAll(TASKS).entrySet().stream()
        .map(task ->
            new Binding(Ints.fromByteArray(task.getValue()), Longs.fromByteArray(task.getKey())))
        .toList();
  }

  @Override
  public List<Resources> free() {
    ByteBuffer packed =
        ByteBuffer.wrap(Objects.requireNonNullElse(client.direct().get(FREE), new byte[0]));
    List<Resources> free = new ArrayList<>(trace.nodes().size());
    while (packed.hasRemaining()) {
      free.add(new Resources(packed.getInt(), packed.getInt(), packed.getInt()));
    }
    return free;
  }

  @Override
  public boolean pipelines() {
    return true;
  }

  @Override
  public List<int[]> place(List<Decision> decisions) {
    List<Response<Object>> answers =
        client.write(pipeline ->
            decisions.stream()
                .map(each -> pipeline.evalsha(script, List.of(FREE, TASKS), arguments(each)))
                .toList());
    return answers.stream().map(answer -> nodes((List<?>) answer.get())).toList();
  }

  private static int[] nodes(List<?> chosen) {
    return chosen.stream().mapToInt(node -> ((Long) node).intValue()).toArray();
  }

  private List<byte[]> arguments(Decision decision) {
    List<Decision.Choice> choices = decision.choices();
    ByteBuffer ends = ByteBuffer.allocate(TASK_BYTES * decision.ends().size());
    for (Binding end : decision.ends()) {
      put(ends.putLong(end.task()), trace.need(end.task())).putInt(end.node());
    }
    ByteBuffer wishes =
        ByteBuffer.allocate(
            choices.stream()
                .mapToInt(each -> TASK_BYTES + Integer.BYTES * each.nodes().size())
                .sum());
    List<byte[]> arguments = new ArrayList<>(List.of(ends.array(), wishes.array()));
    for (Decision.Choice choice : choices) {
      put(wishes.putLong(choice.task()), trace.need(choice.task())).putInt(choice.nodes().size());
      choice.nodes().forEach(wishes::putInt);
      arguments.add(choice.row().toBytes());
    }
    return arguments;
  }

  @Override
  public void close() {
    client.close();
  }
}
