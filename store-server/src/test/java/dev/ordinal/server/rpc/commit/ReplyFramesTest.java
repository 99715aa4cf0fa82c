package dev.ordinal.server.rpc.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.proto.store.v1.CommitReplyFrame;
import dev.ordinal.proto.store.v1.NotAccepted;
import dev.ordinal.proto.store.v1.Run;
import dev.ordinal.proto.store.v1.TaggedOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReplyFramesTest {
  private final ReplyFrames frames = new ReplyFrames();

  private static TaggedOutcome refusal(long tag, int bytes) {
    return TaggedOutcome.newBuilder()
        .setTag(tag)
        .setNotAccepted(NotAccepted.newBuilder().setMessage("x".repeat(bytes)))
        .build();
  }

  private static Run run(long firstTag, long firstOrder, int count) {
    return Run.newBuilder().setFirstTag(firstTag).setFirstOrder(firstOrder).setCount(count).build();
  }

  private List<CommitReplyFrame> takeAll() {
    List<CommitReplyFrame> all = new ArrayList<>();
    for (var frame = frames.take(); frame != null; frame = frames.take()) {
      all.add(frame.build());
    }
    return all;
  }

  @Test
  void neighboursShareARunAndAGapBeginsTheNext() {
    for (int i = 0; i < 5; i++) {
      frames.addCommitted(10 + i, 100 + i);
    }
    frames.addCommitted(15, 106); // somebody else's transaction came between
    frames.addCommitted(17, 107); // another tag did
    assertThat(takeAll())
        .singleElement()
        .satisfies(frame -> {
          assertThat(frame.getRunsList())
              .containsExactly(run(10, 100, 5), run(15, 106, 1), run(17, 107, 1));
          assertThat(frame.getCredit()).isEqualTo(7);
        });
  }

  @Test
  void anOutcomeOfAnotherKindLeavesTheRunWhole() {
    frames.addCommitted(1, 1);
    frames.add(refusal(2, 0));
    frames.addCommitted(3, 2);
    CommitReplyFrame frame = takeAll().getFirst();
    assertThat(frame.getRunsList()).containsExactly(run(1, 1, 1), run(3, 2, 1));
    assertThat(frame.getOutcomesList()).containsExactly(refusal(2, 0));
    assertThat(frame.getCredit()).isEqualTo(3);
  }

  @Test
  void aFrameEndsBeforeItIsTooLargeAndNoOutcomeIsLost() {
    frames.addCommitted(0, 1);
    for (int tag = 1; tag <= 40; tag++) {
      frames.add(refusal(tag, 100_000));
    }
    assertThat(frames.bytes()).isBetween(4_000_000L, 4_100_000L);
    List<CommitReplyFrame> all = takeAll();
    assertThat(frames.bytes()).isZero();
    assertThat(all).allMatch(frame -> frame.getSerializedSize() <= 1 << 20).hasSize(4);
    assertThat(all.stream().mapToInt(CommitReplyFrame::getCredit).sum()).isEqualTo(41);
    assertThat(all.getFirst().getRunsList()).containsExactly(run(0, 1, 1));
    assertThat(frames.isEmpty()).isTrue();
  }
}
