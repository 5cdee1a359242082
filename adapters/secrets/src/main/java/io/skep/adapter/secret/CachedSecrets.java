package io.skep.adapter.secret;

import io.skep.port.in.secret.SecretSettings;
import io.skep.port.out.Clock;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.secret.SecretMetrics;
import io.skep.port.out.secret.SecretStore;
import io.skep.port.out.secret.SecretStoreException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/// The store of a process: asks its sources in their order, keeps values for a while, and reports
/// failures. That a secret is missing is not kept, so one that is added counts at once.
final class CachedSecrets implements SecretStore {
  private static final long WARNING_PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

  private final List<SecretStore> sources;
  private final SecretSettings settings;
  private final Clock clock;
  private final SecretMetrics metrics;
  private final OperatorLog log;

  /// The least recently used first. Guarded by `this`, as are the next two.
  private final LinkedHashMap<Name, Value> values = new LinkedHashMap<>(16, 0.75f, true);

  private boolean hasWarned;
  private long warnedAtNanos;

  private record Name(String tenantId, String name) {}

  private record Value(String text, long readAtNanos) {}

  CachedSecrets(
      List<SecretStore> sources,
      SecretSettings settings,
      Clock clock,
      SecretMetrics metrics,
      OperatorLog log) {
    this.sources = sources;
    this.settings = settings;
    this.clock = clock;
    this.metrics = metrics;
    this.log = log;
  }

  @Override
  public synchronized Optional<String> cached(String tenantId, String name) {
    Name key = nameOf(tenantId, name);
    Value value = values.get(key);
    if (value == null) return Optional.empty();
    Duration age = Duration.ofNanos(clock.nanoTime() - value.readAtNanos());
    if (age.compareTo(settings.cacheTtl()) < 0) return Optional.of(value.text());
    values.remove(key);
    return Optional.empty();
  }

  @Override
  public Optional<String> find(String tenantId, String name) {
    Optional<String> known = cached(tenantId, name);
    if (known.isPresent()) return known;
    for (SecretStore source : sources) {
      Optional<String> found = reporting(() -> source.find(tenantId, name));
      if (found.isEmpty()) continue;
      keep(nameOf(tenantId, name), found.get());
      return found;
    }
    return Optional.empty();
  }

  @Override
  public List<String> names(String tenantId) {
    var names = new TreeSet<String>();
    for (SecretStore source : sources) names.addAll(reporting(() -> source.names(tenantId)));
    return List.copyOf(names);
  }

  @Override
  public String whyMissing(String name) {
    String why = SecretStore.super.whyMissing(name);
    if (!settings.isPerTenant() || settings.prefix() == null) return why;
    return why
        + " for this tenant. In the name of an environment variable the tenant's id ends at the"
        + " first '_' before a capital, or else at the last '_'; for other ids and names use the"
        + " directory";
  }

  private Name nameOf(String tenantId, String name) {
    return new Name(settings.isPerTenant() ? tenantId : "", name);
  }

  private synchronized void keep(Name name, String text) {
    values.put(name, new Value(text, clock.nanoTime()));
    if (values.size() > settings.cacheSize()) values.pollFirstEntry();
  }

  private <T> T reporting(Supplier<T> read) {
    try {
      return read.get();
    } catch (SecretStoreException e) {
      metrics.secretStoreFailed();
      if (isTimeToWarn()) log.warn("%s (%s)".formatted(e.getMessage(), settings.directory()));
      throw e;
    }
  }

  private synchronized boolean isTimeToWarn() {
    long now = clock.nanoTime();
    if (hasWarned && now - warnedAtNanos < WARNING_PAUSE_NANOS) return false;
    hasWarned = true;
    warnedAtNanos = now;
    return true;
  }
}
