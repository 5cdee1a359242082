package io.skep.partition.resources;

import io.skep.domain.engine.process.deployment.ProcessSummary;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;

/// Summaries of the files that have to be parsed to restore a partition, so that the other
/// partitions of the broker do not parse them again. Neither files nor models are kept, and the
/// summaries only while partitions are restored. Thread-safe.
final class SharedSummaries {
  /// After so many seconds without a request the partitions are taken to be restored.
  static final int IDLE_TICKS = 10;

  private final Object parsing;
  private Map<BigInteger, Map<String, ProcessSummary>> byDigest = new HashMap<>();
  private int idleTicks;

  /// @param parsing the lock to hold while a file is parsed
  SharedSummaries(Object parsing) {
    this.parsing = parsing;
  }

  Map<String, ProcessSummary> of(Resource file, ProcessReader reader) {
    BigInteger digest = digestOf(file);
    synchronized (parsing) {
      return inUse().computeIfAbsent(digest, _ -> Map.copyOf(reader.summarize(file)));
    }
  }

  private synchronized Map<BigInteger, Map<String, ProcessSummary>> inUse() {
    idleTicks = 0;
    return byDigest;
  }

  /// To be called once a second. Does not wait for a parser.
  synchronized void tick() {
    if (++idleTicks == IDLE_TICKS) byDigest = new HashMap<>();
  }

  private static BigInteger digestOf(Resource file) {
    try {
      var digest = MessageDigest.getInstance("SHA-256");
      digest.update((file.name().length() + ":" + file.name()).getBytes(StandardCharsets.UTF_8));
      return new BigInteger(digest.digest(file.content()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Expected every JDK to have SHA-256, but this has not", e);
    }
  }
}
