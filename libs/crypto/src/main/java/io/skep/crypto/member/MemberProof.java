package io.skep.crypto.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// One side of the handshake in which two members prove that they share a cluster secret. An
/// instance serves one connection. There are three messages:
///
/// 1. The server sends a [#challenge()]: its nonce.
/// 2. The client sends a [#response]: its own nonce, and an HMAC of both nonces for each secret.
/// 3. The server sends a [#confirmation]: an HMAC of both nonces with the secret that matched.
///
/// The server proves itself last, so that an unknown client gets nothing that is derived from a
/// secret. Each HMAC covers the API and the sender's role, so that it cannot be reused elsewhere or
/// reflected.
public final class MemberProof {
  private static final int BYTES = 32;

  /// The longest of the three messages, in bytes.
  public static final int MAX_BYTES = BYTES + MemberSecrets.MAX_SECRETS * BYTES;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final MemberSecrets secrets;
  private final Api api;
  private final byte[] nonce = new byte[BYTES];
  private byte @Nullable [] serverNonce;

  /// The APIs on which members connect to each other. The names are part of the protocol.
  public enum Api {
    COMMAND,
    INTERNAL
  }

  public MemberProof(MemberSecrets secrets, Api api) {
    this.secrets = secrets;
    this.api = api;
    RANDOM.nextBytes(nonce);
  }

  /// Returns the server's first message.
  public byte[] challenge() {
    return nonce.clone();
  }

  /// Returns the client's response to a challenge; `null` if the challenge is malformed.
  public byte @Nullable [] response(byte[] challenge) {
    if (challenge.length != BYTES) return null;
    serverNonce = challenge.clone();
    var response = ByteBuffer.allocate(BYTES + secrets.keys().size() * BYTES).put(nonce);
    for (SecretKeySpec key : secrets.keys()) response.put(hmac(key, "client", challenge, nonce));
    return response.array();
  }

  /// Returns the server's confirmation; `null` if the client's response is not a valid proof.
  public byte @Nullable [] confirmation(byte[] response) {
    if (response.length < 2 * BYTES || response.length > MAX_BYTES || response.length % BYTES != 0)
      return null;
    byte[] clientNonce = Arrays.copyOf(response, BYTES);
    SecretKeySpec shared = null;
    for (SecretKeySpec key : secrets.keys()) {
      byte[] expected = hmac(key, "client", nonce, clientNonce);
      for (int at = BYTES; at < response.length; at += BYTES)
        if (MessageDigest.isEqual(expected, Arrays.copyOfRange(response, at, at + BYTES)))
          shared = key;
    }
    return shared == null ? null : hmac(shared, "server", nonce, clientNonce);
  }

  /// Checks on the client whether the server's confirmation is a valid proof.
  public boolean isConfirmed(byte[] confirmation) {
    if (serverNonce == null) return false;
    boolean fits = false;
    for (SecretKeySpec key : secrets.keys())
      fits |= MessageDigest.isEqual(hmac(key, "server", serverNonce, nonce), confirmation);
    return fits;
  }

  private byte[] hmac(SecretKeySpec key, String role, byte[] ofServer, byte[] ofClient) {
    try {
      Mac mac = Mac.getInstance(MemberSecrets.ALGORITHM);
      mac.init(key);
      mac.update(("skep member proof 1 " + api.name() + " " + role).getBytes(UTF_8));
      mac.update(ofServer);
      return mac.doFinal(ofClient);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Expected HMAC-SHA256 in this JVM, but: " + e, e);
    }
  }
}
