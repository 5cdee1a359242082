package io.skep.port.in;

import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.view.value.AuditCategory;
import io.skep.domain.view.value.AuditEntityType;
import java.util.Collection;
import java.util.List;

/// What the audit log keeps of the calls through one gateway. Each number has bits of [Subject].
///
/// @param ofUsers of what people do, and of sign-ins that fail
/// @param ofClients of what applications do
public record AuditSettings(int ofUsers, int ofClients) {
  public static final AuditSettings OFF = new AuditSettings(0, 0);

  /// All that users do, and what clients do to the directory.
  public static final AuditSettings DEFAULT =
      new AuditSettings(
          subjects(List.of(AuditCategory.values()), List.of()),
          subjects(List.of(AuditCategory.ADMIN), List.of()));

  /// The subjects of some categories, but for some.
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
