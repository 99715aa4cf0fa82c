package dev.ordinal.agent.gpu;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers queries as NVIDIA's manual describes it, for faults that no test can cause. */
final class FakeSmi implements SmiDriver.Program {
  final List<Map<String, String>> gpus = new ArrayList<>();
  final List<String> unknownFields = new ArrayList<>();

  /** Replaces the answer about one GPU, by its ID. */
  final Map<String, SmiAnswer> alone = new HashMap<>();

  String message = "";
  String listing = "";
  int code;
  boolean listsAny = true;

  /** Creates healthy GPUs with the UUIDs {@code GPU-a0}, {@code GPU-a1} and so on. */
  FakeSmi(int count) {
    for (int index = 0; index < count; index++) {
      gpus.add(
          new HashMap<>(
              Map.of(
                  "index", Integer.toString(index),
                  "uuid", "GPU-a" + index,
                  "name", "Tesla T4",
                  "memory.total", "15360",
                  "memory.used", "0",
                  "utilization.gpu", "0",
                  "compute_mode", "Default",
                  "gpu_recovery_action", "None")));
    }
  }

  FakeSmi with(int gpu, String field, String value) {
    gpus.get(gpu).put(field, value);
    return this;
  }

  FakeSmi failing(int exitCode, String text) {
    code = exitCode;
    message = text;
    return this;
  }

  /** Puts the first GPU into MIG mode, with two devices. */
  FakeSmi split() {
    listing =
        """
        GPU 0: NVIDIA A100-SXM4-40GB (UUID: GPU-a0)
          MIG 3g.20gb     Device  0: (UUID: MIG-m0)
          MIG 3g.20gb     Device  1: (UUID: MIG-GPU-a0/2/0)
        """;
    return with(0, "mig.mode.current", "Enabled").with(0, "utilization.gpu", "[N/A]");
  }

  GpuInventory survey(String... expected) {
    try {
      return new SmiDriver(this).survey(List.of(expected));
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public SmiAnswer run(List<String> arguments) {
    if (arguments.contains("-L")) {
      return new SmiAnswer(code, listing);
    }
    boolean isOne = arguments.contains("-i");
    List<String> fields = List.of(arguments.get(isOne ? 2 : 0).split("[=,]"));
    if (fields.stream().anyMatch(unknownFields::contains)) {
      return new SmiAnswer(2, "Field is not a valid field to query.\n");
    }
    String rows =
        gpus.stream()
            .filter(gpu ->
                isOne
                    ? Stream.of("index", "uuid").map(gpu::get).anyMatch(arguments.get(1)::equals)
                    : listsAny)
            .map(gpu ->
                fields.stream()
                    .skip(1)
                    .map(field -> gpu.getOrDefault(field, "[N/A]"))
                    .collect(Collectors.joining(", ", "", "\n")))
            .collect(Collectors.joining());
    SmiAnswer frame =
        isOne
            ? alone.getOrDefault(arguments.get(1), new SmiAnswer(rows.isEmpty() ? code : 0, ""))
            : new SmiAnswer(code, message);
    return frame.equals(SmiAnswer.SILENT)
        ? frame
        : new SmiAnswer(frame.code(), frame.text() + "\n" + rows);
  }
}
