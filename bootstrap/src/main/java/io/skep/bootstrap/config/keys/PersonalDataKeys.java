package io.skep.bootstrap.config.keys;

import io.skep.bootstrap.config.Configuration;
import io.skep.bootstrap.config.Key;
import io.skep.bootstrap.config.value.ValueType;
import io.skep.domain.access.MaskedVariables;
import java.util.List;

/// Which variables are personal data.
public final class PersonalDataKeys {
  static final Key<List<String>> VARIABLES =
      Key.optional(
          "skep.personalData.variables",
          ValueType.texts(),
          "none",
          "Names of the variables whose values are masked, with `*` and `?`: `email,*Iban`");
  static final Key<List<String>> UNMASKED_EXPORTERS =
      Key.optional(
          "skep.personalData.unmaskedExporters",
          ValueType.texts(),
          "none",
          "Ids of the exporters that get those values all the same; `recordLog` is the file of"
              + " `skep.broker.recordLog.file`");

  public static final List<Key<?>> ALL = List.of(VARIABLES, UNMASKED_EXPORTERS);

  private PersonalDataKeys() {}

  /// What is masked for who lacks the permission.
  static MaskedVariables masked(Configuration configuration) {
    return new MaskedVariables(configuration.of(VARIABLES, List.of()));
  }

  /// What is masked for an exporter.
  static MaskedVariables maskedFor(String exporterId, Configuration configuration) {
    boolean isUnmasked =
        configuration.of(UNMASKED_EXPORTERS, List.of()).stream()
            .anyMatch(exporterId::equalsIgnoreCase);
    return isUnmasked ? MaskedVariables.NONE : masked(configuration);
  }
}
