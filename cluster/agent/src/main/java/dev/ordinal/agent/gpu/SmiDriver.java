package dev.ordinal.agent.gpu;

import com.google.common.base.Splitter;
import dev.ordinal.agent.gpu.GpuInventory.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Chooses the queries for {@code nvidia-smi}, and reads its answers. */
public final class SmiDriver implements GpuDriver {
  private static final String FORMAT = "--format=csv,noheader,nounits";

  private final Program program;

  /** Those that this driver has. Only {@link #survey} uses them, one call at a time. */
  private List<String> optionalFields = SmiRow.OPTIONAL;

  /** Runs {@code nvidia-smi}. */
  public interface Program {
    SmiAnswer run(List<String> arguments) throws InterruptedException;
  }

  public SmiDriver(Program program) {
    this.program = program;
  }

  @Override
  public GpuInventory survey(List<String> expected) throws InterruptedException {
    SmiAnswer answer = query();
    if (answer.refusesField()) {
      optionalFields = supportedFields();
      answer = query();
    }
    List<GpuDevice> gpus = new ArrayList<>(devices(answer));
    State state = answer.state();
    if (state == State.COMPLETE && gpus.isEmpty()) {
      return GpuInventory.without(State.UNREADABLE, answer.complaint());
    }
    if ((state == State.INCOMPLETE || state == State.DOWN) && !askEach(expected, answer, gpus)) {
      return GpuInventory.SILENT;
    }
    if (state == State.DOWN) {
      optionalFields = SmiRow.OPTIONAL; // The next driver may be newer.
    }
    GpuInventory found =
        new GpuInventory(gpus, state, state == State.COMPLETE ? "" : answer.complaint());
    boolean hasParts =
        gpus.stream().anyMatch(each -> each.kind() == GpuDevice.Kind.SPLIT)
            || expected.stream().anyMatch(GpuInventory.PART.asMatchPredicate());
    return hasParts && found.isConclusive() ? withParts(found) : found;
  }

  private SmiAnswer query(String... selection) throws InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(selection));
    arguments.add("--query-gpu=" + String.join(",", SmiRow.fieldsWith(optionalFields)));
    arguments.add(FORMAT);
    return program.run(arguments);
  }

  private List<String> supportedFields() throws InterruptedException {
    List<String> supported = new ArrayList<>();
    for (String field : SmiRow.OPTIONAL) {
      if (!program.run(List.of("--query-gpu=" + field, FORMAT)).refusesField()) {
        supported.add(field);
      }
    }
    return supported;
  }

  private List<GpuDevice> devices(SmiAnswer answer) {
    List<String> fields = SmiRow.fieldsWith(optionalFields);
    return answer.rows(fields.size()).stream()
        .flatMap(values -> new SmiRow(fields, values).device().stream())
        .toList();
  }

  /**
   * Completes {@code gpus}. Some drivers list no GPU at all if one is lost, and an exit code does
   * not say which GPU it is about.
   *
   * @return false if nothing is known about a GPU, as its answer did not come and the list is empty
   */
  private boolean askEach(List<String> expected, SmiAnswer whole, List<GpuDevice> gpus)
      throws InterruptedException {
    for (String id : expected) {
      Optional<GpuDevice> listed = new GpuInventory(gpus, whole.state(), "").find(id);
      if (GpuInventory.PART.matcher(id).matches()
          || (listed.isPresent() && !whole.accusesListedGpu())) {
        continue;
      }
      SmiAnswer own = query("-i", id);
      if (own.state() == State.SILENT && devices(whole).isEmpty()) {
        return false;
      }
      for (GpuDevice gpu : devices(own)) {
        gpus.removeIf(each -> each.uuid().equals(gpu.uuid()));
        gpus.add(own.accusesListedGpu() ? gpu.with(GpuFault.forNewTasks(own.complaint())) : gpu);
      }
    }
    return true;
  }

  private GpuInventory withParts(GpuInventory whole) throws InterruptedException {
    SmiAnswer listing = program.run(List.of("-L"));
    List<GpuDevice> all = new ArrayList<>(whole.devices());
    all.addAll(MigListing.parts(listing.text(), whole.devices()));
    GpuInventory byListing = new GpuInventory(all, listing.state(), listing.complaint());
    return byListing.isComplete() || (byListing.isConclusive() && !whole.isComplete())
        ? new GpuInventory(all, whole.state(), whole.complaint())
        : byListing;
  }

  @Override
  public List<GpuActivity.Memory> processes() throws InterruptedException {
    List<GpuActivity.Memory> all = new ArrayList<>();
    for (List<String> row :
        program.run(List.of("--query-compute-apps=gpu_uuid,pid,used_memory", FORMAT)).rows(3)) {
      Long process = SmiAnswer.number(row.get(1));
      if (process != null) {
        all.add(new GpuActivity.Memory(row.getFirst(), process, SmiAnswer.number(row.get(2))));
      }
    }
    return all;
  }

  /** The first columns are the GPU, the process, its type and its load, or a dash if it is idle. */
  @Override
  public List<GpuActivity.Load> loads() throws InterruptedException {
    return program
        .run(List.of("pmon", "-c", "1", "-s", "u"))
        .text()
        .lines()
        .filter(line -> line.matches("\\s*\\d+\\s+\\d{1,15}\\s+\\S+\\s+\\d{1,3}\\s.*"))
        .map(Splitter.onPattern("\\s+").omitEmptyStrings()::splitToList)
        .map(row ->
            new GpuActivity.Load(
                row.getFirst(), Long.parseLong(row.get(1)), Long.parseLong(row.get(3))))
        .toList();
  }
}
