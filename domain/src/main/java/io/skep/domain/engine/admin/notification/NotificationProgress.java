package io.skep.domain.engine.admin.notification;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import java.util.ArrayList;
import java.util.List;

/// The times up to which events have been delivered.
///
/// @param marks at most one for each tenant and type of event
public record NotificationProgress(List<Mark> marks) {
  private static final RecordForm<NotificationProgress> FORM =
      RecordForm.of(NotificationProgress.class);

  /// Stored like a cluster setting, but only partition 1 has a value.
  public static final ClusterSetting<NotificationProgress> SETTING =
      ClusterSetting.of(
          "notifications", new NotificationProgress(List.of()), FORM::write, FORM::read);

  /// The progress of one type of event in one tenant.
  ///
  /// @param untilMs earlier events have been delivered, epoch milliseconds
  public record Mark(String tenantId, String event, long untilMs) {
    private boolean isOf(String otherTenantId, String otherEvent) {
      return tenantId.equals(otherTenantId) && event.equals(otherEvent);
    }
  }

  /// The time before which events have been delivered, epoch milliseconds; 0 if none has been.
  public long untilMs(String tenantId, String event) {
    for (Mark mark : marks) if (mark.isOf(tenantId, event)) return mark.untilMs;
    return 0;
  }

  NotificationProgress with(Mark next) {
    var all = new ArrayList<>(marks);
    all.removeIf(mark -> mark.isOf(next.tenantId, next.event));
    all.add(next);
    return new NotificationProgress(List.copyOf(all));
  }
}
