package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.source.TextFile;
import io.skep.adapter.config.value.ValueType;
import io.skep.crypto.member.MemberSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;

/// The secret by which members prove themselves. The same keys on brokers and gateways.
public final class MemberKeys {
  static final Key<String> SECRET =
      Key.optional(
          "skep.cluster.secret",
          ValueType.text(),
          "none",
          "Shared secret with which brokers and gateways authenticate to each other; at least 16 characters");

  static final Key<String> PREVIOUS_SECRET =
      Key.optional(
          "skep.cluster.previousSecret",
          ValueType.text(),
          "none",
          "Second secret that is also accepted while you rotate the secret");

  static final Key<Path> SECRET_FILE =
      Key.optional(
          "skep.cluster.secretFile",
          ValueType.path(),
          "none",
          "File with cluster secrets, one per line. It is read at startup");

  public static final Key<String> AUTHENTICATION =
      Key.optional(
          "skep.cluster.authentication",
          ValueType.choice("required", "optional"),
          "`required` if there is a secret",
          "Whether nodes without the secret are rejected. `optional` only logs them; use it for the first rolling restart when you add a secret to a running cluster");

  public static final List<Key<?>> ALL =
      List.of(SECRET, PREVIOUS_SECRET, SECRET_FILE, AUTHENTICATION);

  private MemberKeys() {}

  /// Those of all keys together.
  ///
  /// @param isNeeded whether clients are identified and members have no certificates
  /// @throws IllegalArgumentException if a value makes no sense; the message names the key
  public static MemberSecrets secrets(Configuration configuration, boolean isNeeded) {
    var secrets = new LinkedHashSet<String>();
    for (Key<String> key : List.of(SECRET, PREVIOUS_SECRET)) {
      String secret = configuration.of(key, "").strip();
      if (!secret.isEmpty()) secrets.add(secret);
    }
    Path file = configuration.file(SECRET_FILE);
    if (file != null) secrets.addAll(read(file));
    String mode = configuration.of(AUTHENTICATION, "");
    if (secrets.isEmpty() && !mode.equals("required"))
      return isNeeded ? MemberSecrets.MISSING : MemberSecrets.NONE;
    try {
      return MemberSecrets.of(List.copyOf(secrets), !mode.equals("optional"));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s. Set %s or %s to the output of `openssl rand -hex 32`"
              .formatted(e.getMessage(), SECRET.name(), SECRET_FILE.name()),
          e);
    }
  }

  private static List<String> read(Path file) {
    String expected =
        "The file '%s', which %s names, must have a secret, but"
            .formatted(file, SECRET_FILE.name());
    try {
      List<String> secrets =
          TextFile.read(file, file).lines().map(String::strip).filter(s -> !s.isEmpty()).toList();
      if (secrets.isEmpty()) throw new IllegalArgumentException(expected + " it is empty");
      return secrets;
    } catch (IOException e) {
      throw new IllegalArgumentException(expected + ": " + e, e);
    }
  }
}
