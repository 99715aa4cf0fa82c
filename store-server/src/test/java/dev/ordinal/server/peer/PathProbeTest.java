package dev.ordinal.server.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.consensus.core.Ballot;
import dev.ordinal.consensus.core.Message;
import dev.ordinal.proto.peer.v1.PeerFrame;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PathProbeTest {
  private static final Message HEARTBEAT = new Message.Heartbeat(new Ballot(1, 1, 1), 7, 7, 7, 7);

  private final PathProbe probe = new PathProbe(0);

  @Test
  void theFirstHeartbeatAndOneEveryTwoSecondsFillAJumboFrame() {
    assertThat(bytesOf(new Message.Want(1, false, 1), 0)).isLessThan(100);
    assertThat(bytesOf(HEARTBEAT, 10)).isGreaterThan(9_000);
    assertThat(bytesOf(HEARTBEAT, 2_000)).isLessThan(100);
    assertThat(bytesOf(HEARTBEAT, 2_010)).isGreaterThan(9_000);
  }

  private int bytesOf(Message message, long atMillis) {
    PeerFrame.Builder frame = PeerCodec.encode(message);
    probe.padIfDue(frame, TimeUnit.MILLISECONDS.toNanos(atMillis));
    assertThat(PeerCodec.decode(frame.build())).isEqualTo(message);
    return frame.build().getSerializedSize();
  }
}
