package io.skep.gateway.query;

import static java.util.Objects.requireNonNull;

import io.skep.domain.view.FormFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Hit;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds the version of a form that a process version uses as the latest one. It follows the
/// engine's rule, [io.skep.domain.engine.process.deployment.rollout.Rollouts#hidesFilesOf].
public final class FormVersions {
  private FormVersions() {}

  /// The newest version that is not withheld from the process, or else the one that is the latest
  /// for clients. Empty if there are only staged versions of other deployments, or none.
  ///
  /// @param process a process definition
  /// @param versions all versions of one form
  public static Optional<Hit> latestFor(Hit process, List<Hit> versions) {
    return versions.stream()
        .filter(form -> !isWithheldFrom(process, form))
        .max(Comparator.comparingLong(Hit::id))
        .or(() -> versions.stream().filter(FormVersions::isLatest).findFirst());
  }

  private static boolean isWithheldFrom(Hit process, Hit form) {
    Long own = ProcessDefinitionFields.DEPLOYMENT_KEY.of(process);
    if (own != null && own.equals(FormFields.DEPLOYMENT_KEY.of(form))) return false;
    List<String> processIds = requireNonNull(FormFields.WITHHELD_PROCESS_IDS.of(form));
    String id = ProcessDefinitionFields.PROCESS_DEFINITION_ID.of(process);
    return Boolean.TRUE.equals(FormFields.IS_WITHHELD.of(form))
        || (id != null && processIds.contains(id));
  }

  private static boolean isLatest(Hit form) {
    return Boolean.TRUE.equals(FormFields.IS_LATEST_VERSION.of(form));
  }
}
