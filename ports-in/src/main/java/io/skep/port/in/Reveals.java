package io.skep.port.in;

import io.skep.domain.access.MaskedVariables;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.AuditAction;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Collects the audit entries of one request whose caller sees the values of masked variables. Safe
/// for use by several threads.
public final class Reveals {
  /// Collects nothing.
  public static final Reveals NONE = new Reveals(MaskedVariables.NONE);

  private final MaskedVariables personal;
  private final Set<Act> entries = new LinkedHashSet<>();

  /// @param personal the variables that are masked for other callers
  public Reveals(MaskedVariables personal) {
    this.personal = personal;
  }

  /// The variables whose values are to be reported here; empty if there are none.
  public MaskedVariables personal() {
    return personal;
  }

  /// Reports that the request has read masked values of a process instance.
  ///
  /// @param key of the instance, or of an active element instance in it
  public void read(long key) {
    add(AuditAction.PERSONAL_DATA_ACCESS.on("", "").at(key));
  }

  /// Reports that the request compares, sorts or groups by values that may be masked.
  public void compared() {
    add(AuditAction.PERSONAL_DATA_ACCESS.on("", "search by value"));
  }

  private void add(Act entry) {
    if (personal.isEmpty()) return;
    synchronized (this) {
      entries.add(entry);
    }
  }

  /// The distinct entries so far.
  public synchronized List<Act> entries() {
    return List.copyOf(entries);
  }
}
