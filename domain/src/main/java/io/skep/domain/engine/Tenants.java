package io.skep.domain.engine;

/// Isolates tenants from each other.
public final class Tenants {
  /// Whose everything is where there are no tenants.
  public static final String DEFAULT = "<default>";

  /// A tenant without data, whose members have access to all tenants.
  public static final String ALL = "<all>";

  /// The id of the one physical tenant: all partitions of a cluster belong together.
  public static final String PHYSICAL = "default";

  /// No tenant's id has it.
  private static final char MARK = '\0';

  private Tenants() {}

  /// Whether two ids mean the same tenant. None means the default one.
  public static boolean same(String tenantId, String other) {
    return tenantId.equals(other) || (isDefault(tenantId) && isDefault(other));
  }

  private static boolean isDefault(String tenantId) {
    return tenantId.equals(DEFAULT) || tenantId.isEmpty();
  }

  /// A name that differs from the names of all other tenants, by which something is found that each
  /// of them may have. A name of the default tenant stays as it is, so nothing is made for it.
  public static String qualify(String name, String tenantId) {
    boolean isDefault = isDefault(tenantId);
    if (isDefault && (name.isEmpty() || name.charAt(0) != MARK)) return name;
    return MARK + (isDefault ? DEFAULT : tenantId) + MARK + name;
  }

  /// The tenant of a name that [#qualify] gave.
  public static String ofQualified(String name) {
    int end = name.isEmpty() || name.charAt(0) != MARK ? -1 : name.indexOf(MARK, 1);
    return end < 0 ? DEFAULT : name.substring(1, end);
  }
}
