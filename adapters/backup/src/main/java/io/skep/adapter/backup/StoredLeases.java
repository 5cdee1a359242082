package io.skep.adapter.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.skep.port.out.backup.ClusterLeases;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Leases as files. The one with the highest generation counts:
///
///     clusters/CLUSTER.lease/GENERATION            the holder's run ID
///     clusters/CLUSTER.lease/GENERATION.challenge  empty
record StoredLeases(Supplier<ObjectStore> objects) implements ClusterLeases {
  private static final Logger LOG = LoggerFactory.getLogger(StoredLeases.class);
  private static final String CHALLENGE = ".challenge";
  private static final Pattern NAME = Pattern.compile("([1-9]\\d{0,17})(\\.challenge)?");
  private static final int READ_ATTEMPTS = 3;

  private static String directory(String clusterId) {
    return "clusters/" + clusterId + ".lease/";
  }

  @Override
  public @Nullable Lease read(String clusterId) throws IOException {
    // The holder may replace the file between the listing and the read.
    for (int attempt = 0; attempt < READ_ATTEMPTS; attempt++) {
      List<String> names = objects.get().list(directory(clusterId));
      long generation =
          names.stream()
              .filter(name -> !name.endsWith(CHALLENGE))
              .mapToLong(StoredLeases::generationOf)
              .max()
              .orElse(0);
      if (generation == 0) return null;
      byte[] content = objects.get().read(directory(clusterId) + generation);
      if (content == null) continue;
      String text = new String(content, US_ASCII);
      long runId = text.matches("[0-9a-f]{16}") ? HexFormat.fromHexDigitsToLong(text) : 0;
      return new Lease(generation, runId, names.contains(generation + CHALLENGE));
    }
    throw new IOException(
        "Expected to read the lease that is listed in %s, but it is missing"
            .formatted(objects.get().locate(directory(clusterId))));
  }

  /// 0 for a foreign file.
  private static long generationOf(String name) {
    Matcher matcher = NAME.matcher(name);
    return matcher.matches() ? Long.parseLong(matcher.group(1)) : 0;
  }

  @Override
  public void take(String clusterId, @Nullable Lease before, long runId) throws IOException {
    long replaced = before == null ? 0 : before.generation();
    byte[] content = HexFormat.of().toHexDigits(runId).getBytes(US_ASCII);
    if (!objects.get().create(directory(clusterId) + (replaced + 1), content)) return;
    try {
      deleteUpTo(clusterId, replaced);
    } catch (IOException e) {
      // A store that refuses deletions still takes backups.
      LOG.debug("Failed to delete a replaced lease", e);
    }
  }

  @Override
  public void challenge(String clusterId, Lease lease) throws IOException {
    objects.get().write(directory(clusterId) + lease.generation() + CHALLENGE, new byte[0]);
  }

  @Override
  public void release(String clusterId, Lease lease) throws IOException {
    deleteUpTo(clusterId, lease.generation());
  }

  private void deleteUpTo(String clusterId, long generation) throws IOException {
    for (String name : objects.get().list(directory(clusterId))) {
      long each = generationOf(name);
      if (each > 0 && each <= generation) objects.get().delete(directory(clusterId) + name);
    }
  }
}
