package io.skep.domain.engine.admin.savedview;

import io.skep.domain.engine.admin.savedview.ViewContent.Sharing;
import java.util.List;

/// A caller who reads or changes saved views, as a gateway has identified it.
///
/// @param tenantIds the caller's tenants; empty for all
public record Viewer(
    ViewOwner self, boolean isAdministrator, List<String> tenantIds, List<String> groupIds) {

  /// Whether the view is the caller's own.
  public boolean owns(SavedView view) {
    return view.owner().equals(self);
  }

  /// Whether the view is the caller's own, or shared with the caller.
  public boolean uses(SavedView view) {
    if (owns(view)) return true;
    Sharing sharing = view.content().sharing();
    return sharing != null
        && sees(sharing.tenantId())
        && (sharing.groupIds().isEmpty()
            || sharing.groupIds().stream().anyMatch(groupIds::contains));
  }

  /// Whether the caller may change and delete the view. A private view belongs to no tenant, so
  /// only an administrator of all tenants manages those of other owners.
  public boolean manages(SavedView view) {
    if (owns(view)) return true;
    Sharing sharing = view.content().sharing();
    return isAdministrator && (sharing == null ? tenantIds.isEmpty() : sees(sharing.tenantId()));
  }

  /// Whether the caller may read the view.
  public boolean reads(SavedView view) {
    return uses(view) || manages(view);
  }

  private boolean sees(String tenantId) {
    return tenantIds.isEmpty() || tenantIds.contains(tenantId);
  }
}
