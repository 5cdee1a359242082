package io.skep.mover.deploy;

import io.skep.mover.source.Resource;
import java.util.List;
import java.util.Locale;

/// A version of a process or of a form, as a source counts them.
public record Version(Name name, int number) {

  /// Those that a file is at its source.
  public static List<Version> of(String tenantId, Resource file) {
    boolean isForm = file.name().toLowerCase(Locale.ROOT).endsWith(".form");
    Name.Kind kind = isForm ? Name.Kind.FORM : Name.Kind.PROCESS;
    return file.versions().entrySet().stream()
        .map(each -> new Version(new Name(kind, tenantId, each.getKey()), each.getValue()))
        .toList();
  }

  @Override
  public String toString() {
    return "version %d of %s '%s'"
        .formatted(number, name.kind().name().toLowerCase(Locale.ROOT), name.id());
  }
}
