package io.skep.policy.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A client's idempotency key. Only hashes of the key and of its request leave the gateway. They
/// are stored, so the way in which they are computed must not change.
///
/// @param owner the caller or webhook that the key belongs to
/// @param text as the client has sent it, without a [#problemOf]
public record IdempotencyKey(String owner, String text) {
  /// The name of the HTTP header and of the gRPC metadata entry.
  public static final String HEADER = "idempotency-key";

  private static final int MAX_LENGTH = 255;

  /// The key of a caller. Without authentication, all callers share their keys.
  public static IdempotencyKey of(Caller caller, String text) {
    if (caller.name() == null) return new IdempotencyKey("", text);
    return new IdempotencyKey((caller.isClient() ? "client:" : "user:") + caller.name(), text);
  }

  /// Why a text is not a valid key; `null` if it is one.
  public static @Nullable String problemOf(String text) {
    if (text.isBlank() || text.length() > MAX_LENGTH)
      return "Expected an idempotency key of 1 to %d characters, but it has %d"
          .formatted(MAX_LENGTH, text.strip().length());
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) < ' ' || text.charAt(i) > '~')
        return "Expected an idempotency key of printable ASCII characters, but character %d is not one"
            .formatted(i + 1);
    }
    return null;
  }

  /// Adds this key to a command. Two requests are equal if their commands are, regardless of the
  /// API that they came through.
  ///
  /// @param command with all its other envelopes
  public Command around(Command command) {
    Command own = command.itself();
    var form = StateWriter.sortingJson();
    Command.FORM.write(own, form);
    return Envelopes.keyed(command, request(NamedTenant.of(own), List.of(form.toBytes()), true));
  }

  /// Identifies a request by its content.
  ///
  /// @param tenantId empty if the request names none
  /// @param content the parts that must be equal in a repeat
  /// @param runsAgainIfRejected see [KeyedRequest]
  public KeyedRequest request(String tenantId, List<byte[]> content, boolean runsAgainIfRejected) {
    MessageDigest digest = sha256();
    add(owner.getBytes(UTF_8), digest);
    add((Tenants.same(tenantId, "") ? "" : tenantId).getBytes(UTF_8), digest);
    add(text.getBytes(UTF_8), digest);
    var id = ByteBuffer.wrap(digest.digest());
    // The second half of the hash is not stored, so it salts content such as a password.
    digest.update(id.array());
    for (byte[] part : content) add(part, digest);
    long fingerprint = ByteBuffer.wrap(digest.digest()).getLong();
    return new KeyedRequest(id.getLong(), id.getLong(), fingerprint, 0, runsAgainIfRejected);
  }

  private static void add(byte[] part, MessageDigest digest) {
    for (int shift = 24; shift >= 0; shift -= 8) digest.update((byte) (part.length >>> shift));
    digest.update(part);
  }

  /// Creates a digest of the algorithm by which requests are compared.
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected SHA-256, which every Java runtime has", e);
    }
  }
}
