package io.skep.crypto.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import javax.crypto.spec.SecretKeySpec;

/// The cluster secrets that this member knows, and whether its peers must know one of them. Two
/// members accept each other if they have one secret in common, so a secret can be rotated one
/// member at a time.
public final class MemberSecrets {
  /// Secrets must be long, because an attacker who records a handshake can guess them offline.
  public static final int MIN_CHARACTERS = 16;

  public static final int MAX_SECRETS = 8;

  /// No secret, and none is needed: clients are not authenticated either, or members use TLS.
  public static final MemberSecrets NONE = new MemberSecrets(List.of(), false, false);

  /// No secret, although clients are authenticated. Any peer may join, and is named in the log.
  public static final MemberSecrets MISSING = new MemberSecrets(List.of(), false, true);

  static final String ALGORITHM = "HmacSHA256";

  private final List<SecretKeySpec> keys;
  private final boolean isRequired;
  private final boolean isMissing;

  private MemberSecrets(List<String> secrets, boolean isRequired, boolean isMissing) {
    this.keys = secrets.stream().map(s -> new SecretKeySpec(s.getBytes(UTF_8), ALGORITHM)).toList();
    this.isRequired = isRequired;
    this.isMissing = isMissing;
  }

  /// Creates a set of secrets, all of which are equally valid.
  ///
  /// @param secrets 1 to [#MAX_SECRETS], each of [#MIN_CHARACTERS] or more
  /// @param isRequired whether peers without proof are refused; if not they are named in the log
  /// @throws IllegalArgumentException if they are out of range; the message contains no secret
  public static MemberSecrets of(List<String> secrets, boolean isRequired) {
    if (secrets.isEmpty() || secrets.size() > MAX_SECRETS)
      throw new IllegalArgumentException(
          "Expected 1 to %d secrets, but there are %d".formatted(MAX_SECRETS, secrets.size()));
    for (String secret : secrets)
      if (secret.length() < MIN_CHARACTERS)
        throw new IllegalArgumentException(
            "Expected a secret of %d characters or more, but one has %d"
                .formatted(MIN_CHARACTERS, secret.length()));
    return new MemberSecrets(secrets, isRequired, false);
  }

  /// Whether this member can prove itself.
  public boolean isSet() {
    return !keys.isEmpty();
  }

  /// Whether peers without proof are refused.
  public boolean isRequired() {
    return isRequired;
  }

  /// See [#MISSING].
  public boolean isMissing() {
    return isMissing;
  }

  List<SecretKeySpec> keys() {
    return keys;
  }

  @Override
  public String toString() {
    return "%d secrets, %s".formatted(keys.size(), isRequired ? "required" : "optional");
  }
}
