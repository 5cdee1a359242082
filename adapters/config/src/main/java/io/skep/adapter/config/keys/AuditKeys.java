package io.skep.adapter.config.keys;

import static java.util.stream.Collectors.joining;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.view.value.AuditCategory;
import io.skep.domain.view.value.AuditEntityType;
import io.skep.port.in.AuditSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/// What the audit log keeps of the calls through a gateway.
public final class AuditKeys {
  private static final String PREFIX = "camunda.data.audit-log.";

  static final Key<Boolean> ENABLED =
      Key.of(
          PREFIX + "enabled",
          ValueType.bool(),
          "true",
          "Whether requests through this gateway are recorded in the [audit log](../secure/audit.md)");

  static final Key<List<AuditCategory>> USER_CATEGORIES =
      Key.of(
          PREFIX + "user.categories",
          listOf("list of categories", AuditCategory.class),
          "DEPLOYED_RESOURCES,USER_TASKS,ADMIN",
          "Categories of operations that are recorded for users");

  static final Key<List<AuditEntityType>> USER_EXCLUDES =
      Key.optional(
          PREFIX + "user.excludes",
          listOf("list of entity types", AuditEntityType.class),
          "none",
          "Entity types that are not recorded for users");

  static final Key<List<AuditCategory>> CLIENT_CATEGORIES =
      Key.of(
          PREFIX + "client.categories",
          listOf("list of categories", AuditCategory.class),
          "ADMIN",
          "Categories of operations that are recorded for clients");

  static final Key<List<AuditEntityType>> CLIENT_EXCLUDES =
      Key.optional(
          PREFIX + "client.excludes",
          listOf("list of entity types", AuditEntityType.class),
          "none",
          "Entity types that are not recorded for clients");

  public static final List<Key<?>> ALL =
      List.of(ENABLED, USER_CATEGORIES, USER_EXCLUDES, CLIENT_CATEGORIES, CLIENT_EXCLUDES);

  private AuditKeys() {}

  public static AuditSettings settings(Configuration configuration) {
    if (!configuration.of(ENABLED)) return AuditSettings.OFF;
    return new AuditSettings(
        AuditSettings.subjects(
            configuration.of(USER_CATEGORIES), configuration.of(USER_EXCLUDES, List.of())),
        AuditSettings.subjects(
            configuration.of(CLIENT_CATEGORIES), configuration.of(CLIENT_EXCLUDES, List.of())));
  }

  private static <E extends Enum<E>> ValueType<List<E>> listOf(String kind, Class<E> type) {
    return new ValueType<>(
        kind,
        "any of %s, separated by commas"
            .formatted(
                Arrays.stream(type.getEnumConstants()).map(Enum::name).collect(joining(", "))),
        text ->
            Arrays.stream(text.split(","))
                .map(name -> name.strip().toUpperCase(Locale.ROOT).replace('-', '_'))
                .filter(name -> !name.isEmpty())
                .map(name -> Enum.valueOf(type, name))
                .toList(),
        all -> all.stream().map(Enum::name).collect(joining(",")));
  }
}
