package io.skep.gateway.directory;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Directory;
import io.skep.domain.directory.Predefined;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Hides the resource types and permissions that are newer than API version 8.9 when predefined
/// authorizations are listed. Strict clients of that version reject a whole page for one unknown
/// name. The roles still have these permissions.
final class ApiVocabulary {
  private static final Set<ResourceType> LATER_TYPES =
      Set.of(
          ResourceType.SECRET,
          ResourceType.BACKUP,
          ResourceType.EXPORTER,
          ResourceType.PERSONAL_DATA);
  private static final Set<PermissionType> LATER_PERMISSIONS =
      Set.of(
          PermissionType.SUSPEND_PROCESS_INSTANCE,
          PermissionType.CREATE_BATCH_OPERATION_SUSPEND_PROCESS_INSTANCE,
          PermissionType.CREATE_BATCH_OPERATION_UPDATE_JOB);

  private ApiVocabulary() {}

  /// A directory with the predefined authorizations as they are shown.
  static Directory shownOf(Directory directory) {
    List<Authorization> whole = Predefined.CONTENT.authorizations();
    return directory
        .without(whole)
        .with(whole.stream().flatMap(each -> Stream.ofNullable(shown(each))).toList());
  }

  /// The authorization as it is shown; `null` if there is none, or if it is hidden entirely.
  static @Nullable Authorization shown(@Nullable Authorization whole) {
    if (whole == null || Predefined.authorization(whole.key()) == null) return whole;
    if (LATER_TYPES.contains(whole.resourceType())) return null;
    return new Authorization(
        whole.key(),
        whole.ownerType(),
        whole.ownerId(),
        whole.resourceType(),
        whole.resourceId(),
        whole.property(),
        whole.permissions().stream().filter(each -> !LATER_PERMISSIONS.contains(each)).toList());
  }
}
