package dev.ordinal.simulation.explore;

import com.carrotsearch.hppc.IntArrayList;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Stores how each state was first reached. States are numbered from 0 in the order of their visits.
 */
final class Paths {
  private record Step(int member, Move move) {
    String text(Numbers<Envelope> envelopes) {
      Object what = move instanceof Move.Deliver(int message) ? envelopes.at(message) : move;
      return "member %d: %s".formatted(member, what);
    }
  }

  private final Numbers<Step> steps = new Numbers<>();

  /** For every state except the first: its parent and the step from there. */
  private final IntArrayList parents = new IntArrayList();

  private final IntArrayList taken = new IntArrayList();

  /** The next state was reached from {@code parent}. */
  void add(int parent, int member, Move move) {
    parents.add(parent);
    taken.add(steps.of(new Step(member, move)));
  }

  /** The number of moves to {@code state}. */
  int depth(int state) {
    int depth = 0;
    for (int at = state; at > 0; at = parents.get(at - 1)) {
      depth++;
    }
    return depth;
  }

  /**
   * What {@code last} violates, the path from the first state to {@code state}, and the last move.
   */
  List<String> to(int state, Numbers<Envelope> envelopes, Explorer.Wrong last) {
    ArrayDeque<String> path = new ArrayDeque<>();
    path.addFirst(new Step(last.member(), last.move()).text(envelopes));
    for (int at = state; at > 0; at = parents.get(at - 1)) {
      path.addFirst(steps.at(taken.get(at - 1)).text(envelopes));
    }
    path.addFirst(String.valueOf(last.getMessage()));
    return List.copyOf(path);
  }
}
