package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.Blanks;
import io.skep.adapter.config.value.ValueType;
import io.skep.adapter.history.HistorySettings;
import io.skep.adapter.history.postgres.PostgresSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// Keys for the history and its retention. Not keys of Zeebe's.
public final class HistoryKeys {
  static final Key<Boolean> ENABLED =
      Key.of(
          HistorySettings.ENABLED_KEY,
          ValueType.bool(),
          "true",
          "Whether process instances and what belongs to them can be searched for, see"
              + " [History](../operate/history.md)");

  static final Key<Boolean> FROM_START =
      Key.of(
          "skep.broker.history.fromStart",
          ValueType.bool(),
          "true",
          "Has no effect: a history that is enabled is kept from the broker's start");

  static final Key<Duration> KEEP_FOR =
      Key.of(
          "skep.broker.history.keepFor",
          ValueType.duration(Duration.ZERO),
          "30d",
          "How long process instances can be searched for after they have ended, with all that belongs"
              + " to them");

  static final Key<Integer> KEEP_INSTANCES =
      Key.of(
          "skep.broker.history.keepInstances",
          ValueType.number(0, Integer.MAX_VALUE),
          "1000000",
          "The most process instances that have ended and can still be searched for, in each partition;"
              + " those that ended first go first, called instances with their root");

  static final Key<Duration> KEEP_AUDIT_FOR =
      Key.of(
          "skep.broker.history.keepAuditFor",
          ValueType.duration(Duration.ZERO),
          "365d",
          "How long entries of the [audit log](../secure/audit.md) are kept, where there is no PostgreSQL to take them");

  static final Key<Integer> KEEP_AUDIT_ENTRIES =
      Key.of(
          "skep.broker.history.keepAuditEntries",
          ValueType.number(0, Integer.MAX_VALUE),
          "1000000",
          "The most entries of the audit log in each partition: so many starts, so many failures, and so"
              + " many others; the oldest go first");

  public static final Key<String> POSTGRES_URL =
      Key.optional(
          "skep.broker.history.postgres.url",
          postgresUrl(),
          "none: they are deleted",
          "A PostgreSQL database that takes process instances when their time here is over, see"
              + " [History](../operate/history.md#archiving-to-postgresql); the same for all brokers");

  static final Key<String> POSTGRES_USER =
      Key.optional(
          "skep.broker.history.postgres.user",
          ValueType.name(),
          "as the URL says, or the system's user",
          "Who the broker is to PostgreSQL");

  static final Key<String> POSTGRES_PASSWORD =
      Key.optional(
          "skep.broker.history.postgres.password",
          ValueType.text(),
          "none",
          "Password of that user");

  static final Key<Duration> POSTGRES_KEEP_FOR =
      Key.optional(
          "skep.broker.history.postgres.keepFor",
          ValueType.duration(Duration.ZERO),
          "for ever",
          "How long after their end process instances are kept in PostgreSQL");

  public static final List<Key<?>> ALL =
      List.of(
          ENABLED,
          FROM_START,
          KEEP_FOR,
          KEEP_INSTANCES,
          KEEP_AUDIT_FOR,
          KEEP_AUDIT_ENTRIES,
          POSTGRES_URL,
          POSTGRES_USER,
          POSTGRES_PASSWORD,
          POSTGRES_KEEP_FOR);

  private HistoryKeys() {}

  private static ValueType<String> postgresUrl() {
    return new ValueType<>(
        "text",
        "an URL such as jdbc:postgresql://host:5432/database",
        text -> {
          String url = Blanks.strip(text);
          if (!url.startsWith("jdbc:postgresql:")) throw new IllegalArgumentException();
          return url;
        },
        // The effective configuration can be looked at.
        url -> url.replaceAll("(?i)([?&]\\w*password=)[^&]*", "$1***"));
  }

  public static HistorySettings settings(Configuration configuration) {
    Path directory =
        configuration.of(BrokerKeys.IN_MEMORY)
            ? null
            : configuration.dataDirectory().resolve("history");
    return new HistorySettings(
        configuration.of(ENABLED),
        directory,
        configuration.of(KEEP_FOR),
        configuration.of(KEEP_INSTANCES),
        postgres(configuration),
        new HistorySettings.AuditLimits(
            configuration.of(KEEP_AUDIT_FOR), configuration.of(KEEP_AUDIT_ENTRIES)));
  }

  private static PostgresSettings postgres(Configuration configuration) {
    String url = configuration.of(POSTGRES_URL, "");
    return url.isEmpty()
        ? null
        : new PostgresSettings(
            url,
            configuration.of(POSTGRES_USER, ""),
            configuration.of(POSTGRES_PASSWORD, ""),
            configuration.of(POSTGRES_KEEP_FOR));
  }
}
