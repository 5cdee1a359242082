package io.skep.adapter.secret;

import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.process.job.secret.SecretReferences;
import io.skep.port.out.secret.SecretStore;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Secrets as the environment variables that have a prefix. No other variable can be reached.
final class EnvironmentSecrets implements SecretStore {
  private static final Pattern BEFORE_CAPITAL = Pattern.compile("_[A-Z]");

  private final Map<String, String> variables;
  private final String prefix;
  private final boolean isPerTenant;

  /// @param isPerTenant whether the tenant's id and `_` follow the prefix
  EnvironmentSecrets(Map<String, String> variables, String prefix, boolean isPerTenant) {
    this.variables = variables;
    this.prefix = prefix;
    this.isPerTenant = isPerTenant;
  }

  /// A shell cannot set a name with `-` or `.`, so `db-password` is also looked for as
  /// `db_password` and `DB_PASSWORD`.
  @Override
  public Optional<String> find(String tenantId, String name) {
    if (!SecretReferences.isName(name)) return Optional.empty();
    String plain = name.replace('-', '_').replace('.', '_');
    for (String each : List.of(name, plain, plain.toUpperCase(Locale.ROOT))) {
      String value = variables.get(prefixOf(tenantId) + each);
      if (value != null && isOwn(tenantId, each)) return Optional.of(value);
    }
    return Optional.empty();
  }

  @Override
  public List<String> names(String tenantId) {
    String own = prefixOf(tenantId);
    return variables.keySet().stream()
        .filter(variable -> variable.startsWith(own))
        .map(variable -> variable.substring(own.length()))
        .filter(name -> SecretReferences.isName(name) && isOwn(tenantId, name))
        .sorted()
        .toList();
  }

  /// Ids and names may both have `_`, so `a_b_X` could be `X` of `a_b` or `b_X` of `a`. The
  /// variable alone decides, since no list has all tenants: the id ends at the first `_` before a
  /// capital, or else at the last `_`.
  private boolean isOwn(String tenantId, String name) {
    if (!isPerTenant) return true;
    String both = tenantId + "_" + name;
    Matcher capital = BEFORE_CAPITAL.matcher(both);
    return (capital.find() ? capital.start() : both.lastIndexOf('_')) == tenantId.length();
  }

  private String prefixOf(String tenantId) {
    if (!isPerTenant) return prefix;
    return prefix + (tenantId.isEmpty() ? Tenants.DEFAULT : tenantId) + "_";
  }
}
