package io.skep.port.in;

import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.view.value.AuditCategory;
import io.skep.domain.view.value.AuditEntityType;
import java.util.Collection;
import java.util.List;

/// Selects which calls through one gateway are written to the audit log. Each component is a bit
/// set of [Subject]s.
///
/// @param ofUsers the subjects that are audited for users and for failed sign-ins
/// @param ofClients the subjects that are audited for applications
public record AuditSettings(int ofUsers, int ofClients) {
  public static final AuditSettings OFF = new AuditSettings(0, 0);

  /// Audits everything that users do, and the changes that clients make to the directory.
  public static final AuditSettings DEFAULT =
      new AuditSettings(
          subjects(List.of(AuditCategory.values()), List.of()),
          subjects(List.of(AuditCategory.ADMIN), List.of()));

  /// Returns the bit set of the subjects in these categories, without the excluded entity types.
  public static int subjects(
      Collection<AuditCategory> categories, Collection<AuditEntityType> excluded) {
    int bits = 0;
    for (Subject subject : Subject.values()) {
      var type = AuditEntityType.of(subject);
      if (categories.contains(type.category()) && !excluded.contains(type)) bits |= subject.bit();
    }
    return bits;
  }

  public int of(boolean isClient) {
    return isClient ? ofClients : ofUsers;
  }
}
