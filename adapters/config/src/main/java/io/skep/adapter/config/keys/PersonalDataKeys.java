package io.skep.adapter.config.keys;

import io.skep.adapter.config.Configuration;
import io.skep.adapter.config.Key;
import io.skep.adapter.config.value.ValueType;
import io.skep.domain.access.MaskedVariables;
import io.skep.domain.access.caller.MaskGuard;
import java.util.List;

/// Which variables are personal data.
public final class PersonalDataKeys {
  static final Key<List<String>> VARIABLES =
      Key.optional(
          "skep.personalData.variables",
          ValueType.texts(),
          "none",
          "Names of the variables whose values are masked. Supports the wildcards `*` and `?`: `email,*Iban`");
  static final Key<List<String>> UNMASKED_EXPORTERS =
      Key.optional(
          "skep.personalData.unmaskedExporters",
          ValueType.texts(),
          "none",
          "IDs of the exporters that receive unmasked values. Use `recordLog` for the file"
              + " set by `skep.broker.recordLog.file`");
  static final Key<String> OVERWRITE =
      Key.of(
          "skep.personalData.overwrite",
          ValueType.choice("ALLOW", "IGNORE", "REJECT"),
          "ALLOW",
          "What happens when a caller sets a variable that is masked for that caller: the"
              + " value is stored, the value is ignored, or the request is rejected. See [Personal"
              + " data](../secure/personal-data.md#protect-masked-values-from-being-overwritten)");

  public static final List<Key<?>> ALL = List.of(VARIABLES, UNMASKED_EXPORTERS, OVERWRITE);

  private PersonalDataKeys() {}

  /// What is masked for who lacks the permission.
  static MaskedVariables masked(Configuration configuration) {
    return new MaskedVariables(configuration.of(VARIABLES, List.of()));
  }

  /// What callers who lack the permission may store in masked variables.
  public static MaskGuard guard(Configuration configuration) {
    return new MaskGuard(
        masked(configuration), MaskGuard.Overwrite.valueOf(configuration.of(OVERWRITE)));
  }

  /// What is masked for an exporter.
  static MaskedVariables maskedFor(String exporterId, Configuration configuration) {
    boolean isUnmasked =
        configuration.of(UNMASKED_EXPORTERS, List.of()).stream()
            .anyMatch(exporterId::equalsIgnoreCase);
    return isUnmasked ? MaskedVariables.NONE : masked(configuration);
  }
}
