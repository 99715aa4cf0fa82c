package dev.ordinal.manager.model;

import org.jspecify.annotations.Nullable;

/**
 * The {@code clientToken} of a request, by which a repeated request is recognised.
 *
 * @param digest of the whole request
 */
public record ClientToken(String token, String digest) {
  /**
   * Whether the request with {@code other} repeats the one with this token.
   *
   * @param arn of what the first request created
   * @throws EcsException a {@code ConflictException} if the token is the same and the request not
   */
  public boolean isRepeatedBy(@Nullable ClientToken other, String arn) {
    if (other == null || !token.equals(other.token)) {
      return false;
    } else if (!digest.equals(other.digest)) {
      throw new EcsException(
          EcsException.Kind.CONFLICT,
          "The clientToken %s was used by a different request, which created %s. Use a new token.",
          token,
          arn);
    }
    return true;
  }
}
