package io.skep.domain.engine.kernel.setting;

import io.skep.domain.engine.kernel.store.Journal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The values of all cluster settings on one partition.
public final class SettingTable {
  private final Journal journal;
  private final Map<String, Object> values = new HashMap<>();

  public SettingTable(Journal journal) {
    this.journal = journal;
  }

  /// The current value, which is the initial one until it is changed.
  @SuppressWarnings("unchecked")
  public <T> T get(ClusterSetting<T> setting) {
    return (T) values.getOrDefault(setting.id(), setting.initial());
  }

  /// Replaces a value. Only for applying an event and for reading a snapshot.
  public <T> void set(ClusterSetting<T> setting, T value) {
    journal.note((_, before) -> values.put(setting.id(), before), 0, get(setting));
    values.put(setting.id(), value);
  }

  public <T> void apply(SettingChanged<T> event) {
    set(event.setting(), event.value());
  }

  /// Resets each setting to the value that it declares for a purge.
  public void purge(List<ClusterSetting<?>> all) {
    for (ClusterSetting<?> each : all) values.put(each.id(), afterPurge(each));
  }

  /// Whether a purge would change no setting.
  public boolean isPurged(List<ClusterSetting<?>> all) {
    return all.stream().allMatch(each -> afterPurge(each).equals(get(each)));
  }

  private <T> T afterPurge(ClusterSetting<T> setting) {
    return setting.afterPurge().apply(get(setting));
  }
}
