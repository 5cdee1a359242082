package io.skep.gateway.directory;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.ResourceType;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Predefined;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Keeps names out of predefined authorizations that came after version 8.9 of the API. Its strict
/// clients refuse a whole page for one name that they do not know. The roles have them all the
/// same.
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

  /// `null` if there is none, or nothing is left of it.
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
