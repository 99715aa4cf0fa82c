package dev.ordinal.manager.exec;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import dev.ordinal.manager.channel.ChannelException;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.ExecMessage;
import dev.ordinal.manager.channel.MessageChannel;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.protocol.ExecRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;

/**
 * Proves that a caller has its secret key now. The signature of a handshake can be replayed for 15
 * minutes and does not cover the input, so a recorded one would open a shell.
 */
final class KeyProof {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int NONCE_BYTES = 32;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private KeyProof() {}

  /** The caller's answer. The prefix keeps it apart from every key of Signature Version 4. */
  static ExecMessage.Proof of(String secret, ByteString nonce, ExecRequest request) {
    return new ExecMessage.Proof(
        ByteString.copyFrom(
            Hashing.hmacSha256(("ordinal exec " + secret).getBytes(StandardCharsets.UTF_8))
                .newHasher()
                .putInt(nonce.size())
                .putBytes(nonce.toByteArray())
                .putBytes(ChannelRequest.of(ExecRequest.KIND, request).toBytes())
                .hash()
                .asBytes()));
  }

  /** Challenges the caller, and throws {@link EcsException} unless it answers correctly. */
  static void demand(MessageChannel caller, String secret, ExecRequest request)
      throws ChannelException, InterruptedException {
    byte[] random = new byte[NONCE_BYTES];
    RANDOM.nextBytes(random);
    ByteString nonce = ByteString.copyFrom(random);
    caller.send(new ExecMessage.Challenge(nonce).toBytes());
    Optional<byte[]> answer = caller.await(PATIENCE) ? caller.receive() : Optional.empty();
    byte[] expected = of(secret, nonce, request).toBytes();
    if (answer.filter(bytes -> MessageDigest.isEqual(bytes, expected)).isEmpty()) {
      throw new EcsException(
          EcsException.Kind.ACCESS_DENIED,
          "The caller has not signed the challenge of this session with its secret key.");
    }
  }
}
