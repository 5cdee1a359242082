package io.skep.adapter.config;

import io.skep.adapter.config.keys.AuditKeys;
import io.skep.adapter.config.keys.BackupKeys;
import io.skep.adapter.config.keys.BrokerKeys;
import io.skep.adapter.config.keys.ConnectorKeys;
import io.skep.adapter.config.keys.DocumentKeys;
import io.skep.adapter.config.keys.ExposureKeys;
import io.skep.adapter.config.keys.GatewayKeys;
import io.skep.adapter.config.keys.HistoryKeys;
import io.skep.adapter.config.keys.HttpTlsKeys;
import io.skep.adapter.config.keys.ListenerKeys;
import io.skep.adapter.config.keys.MemberKeys;
import io.skep.adapter.config.keys.NetworkKeys;
import io.skep.adapter.config.keys.NotificationKeys;
import io.skep.adapter.config.keys.OutgoingKeys;
import io.skep.adapter.config.keys.PartitioningKeys;
import io.skep.adapter.config.keys.PersonalDataKeys;
import io.skep.adapter.config.keys.ProcessTestKeys;
import io.skep.adapter.config.keys.RecordKeys;
import io.skep.adapter.config.keys.RequirementKeys;
import io.skep.adapter.config.keys.RestKeys;
import io.skep.adapter.config.keys.RestoreKeys;
import io.skep.adapter.config.keys.SecretKeys;
import io.skep.adapter.config.keys.SecurityKeys;
import io.skep.adapter.config.keys.TracingKeys;
import io.skep.adapter.config.keys.access.AccessKeys;
import io.skep.adapter.config.keys.access.AuthenticationKeys;
import io.skep.adapter.config.keys.access.InitialKeys;
import io.skep.adapter.config.keys.access.SignInKeys;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// All keys that a role knows. What reads, checks, shows and documents the configuration goes by
/// it.
public final class Catalogue {
  private final List<Key<?>> keys;
  private final List<KnownKey> known;
  private final Map<String, Key<?>> byPath = new LinkedHashMap<>();

  private Catalogue(List<Key<?>> keys, List<KnownKey> known) {
    this.keys = keys;
    this.known = known;
    for (Key<?> key : keys) {
      byPath.put(Paths.ofName(key.name()), key);
      for (Key.Alias alias : key.otherNames()) byPath.put(Paths.ofName(alias.name()), key);
    }
  }

  public static Catalogue of(Role role) {
    List<Key<?>> shared =
        Lists.concat(
            RestKeys.ALL,
            DocumentKeys.ALL,
            SecretKeys.ALL,
            ConnectorKeys.ALL,
            TracingKeys.ALL,
            OutgoingKeys.ALL,
            AuditKeys.ALL,
            ProcessTestKeys.ALL,
            AccessKeys.ALL,
            PersonalDataKeys.ALL,
            MemberKeys.ALL,
            RequirementKeys.ALL,
            AuthenticationKeys.ALL,
            SignInKeys.ALL,
            HttpTlsKeys.ALL,
            ExposureKeys.ALL);
    return switch (role) {
      case BROKER ->
          new Catalogue(
              Lists.concat(
                  NetworkKeys.ALL,
                  BrokerKeys.ALL,
                  PartitioningKeys.ALL,
                  ListenerKeys.ALL,
                  SecurityKeys.BROKER_NETWORK.all(),
                  SecurityKeys.EMBEDDED_GATEWAY.all(),
                  GatewayKeys.EMBEDDED.common(),
                  shared,
                  RecordKeys.ALL,
                  HistoryKeys.ALL,
                  NotificationKeys.ALL,
                  BackupKeys.ALL,
                  RestoreKeys.ALL),
              KnownKeys.of(role));
      case GATEWAY ->
          new Catalogue(
              Lists.concat(
                  GatewayKeys.STANDALONE.common(),
                  GatewayKeys.standaloneOnly(),
                  shared,
                  SecurityKeys.GATEWAY.all(),
                  SecurityKeys.GATEWAY_CLUSTER.all()),
              KnownKeys.of(role));
    };
  }

  /// Those of both roles.
  List<KeyGroup> groups() {
    return Lists.concat(List.of(AuthenticationKeys.providers(keys)), InitialKeys.ALL);
  }

  /// The same, and the keys of some entries.
  ///
  /// @param entries by the name of their group
  Catalogue with(Map<String, List<String>> entries) {
    if (entries.isEmpty()) return this;
    var more = new ArrayList<>(keys);
    for (KeyGroup group : groups()) {
      for (String entry : entries.getOrDefault(group.name(), List.of()))
        group.fields().forEach(field -> more.add(group.key(entry, field)));
    }
    return new Catalogue(more, known);
  }

  /// In the order of the reference.
  public List<Key<?>> keys() {
    return keys;
  }

  public List<KnownKey> known() {
    return known;
  }

  /// The key of this path, or of one of its aliases, or whose list the path is an item of; `null`
  /// if there is none.
  Key<?> key(String path) {
    Key<?> key = byPath.get(path);
    if (key != null) return key;
    for (int end = path.indexOf('.'); end >= 0; end = path.indexOf('.', end + 1)) {
      Key<?> tree = byPath.get(path.substring(0, end));
      if (tree != null && tree.type().isTree()) return tree;
    }
    int dot = path.lastIndexOf('.');
    if (dot < 0 || !path.substring(dot + 1).matches("\\d{1,4}")) return null;
    Key<?> list = byPath.get(path.substring(0, dot));
    return list != null && list.type().isList() ? list : null;
  }

  /// The unsupported key that this path means; `null` if there is none.
  public KnownKey known(String path) {
    String[] parts = ofPlainProvider(path).split("\\.", -1);
    for (KnownKey key : known) {
      if (key.matches(parts)) return key;
    }
    return null;
  }

  /// What one provider does without, all do.
  private static String ofPlainProvider(String path) {
    String prefix = AuthenticationKeys.PROVIDERS.name() + ".";
    int end = path.startsWith(prefix) ? path.indexOf('.', prefix.length()) : -1;
    return end < 0 ? path : AuthenticationKeys.OIDC + path.substring(end + 1);
  }

  /// The names of all keys, supported or not, patterns left out.
  public List<String> names() {
    var names = new ArrayList<String>();
    for (Key<?> key : keys) {
      names.add(key.name());
      key.otherNames().stream()
          .filter(alias -> alias.hint().isEmpty())
          .forEach(alias -> names.add(alias.name()));
    }
    for (KeyGroup group : groups()) {
      String entry = group.isList() ? "0" : "id";
      group.fields().forEach(field -> names.add(group.key(entry, field).name()));
    }
    for (KnownKey key : known) {
      if (!key.name().contains("*")) names.add(key.name());
    }
    return names;
  }
}
