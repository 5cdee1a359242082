package io.skep.adapter.access;

import io.skep.port.in.Caller;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/// Who has shown what lately: to look at a password takes long on purpose, and clients send it with
/// every call. Kept by a digest, so that nobody finds secrets in memory.
final class KnownCallers {
  private static final int MAX = 10_000;

  private final byte[] salt = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);

  private final Map<String, Shown> entries =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Shown> eldest) {
          return size() > MAX;
        }
      };

  private record Shown(Caller caller, long endsAtMs) {}

  /// `null` if it was not shown, or too long ago.
  synchronized Caller find(String authorization, long nowMs) {
    Shown entry = entries.get(digest(authorization));
    return entry == null || entry.endsAtMs <= nowMs ? null : entry.caller;
  }

  synchronized void keep(String authorization, Caller caller, long endsAtMs) {
    entries.put(digest(authorization), new Shown(caller, endsAtMs));
  }

  private String digest(String authorization) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update(salt);
      return HexFormat.of()
          .formatHex(digest.digest(authorization.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
