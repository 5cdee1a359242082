package io.skep.domain.engine.admin.recovery;

import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.State;
import io.skep.domain.engine.kernel.setting.ClusterSetting;

/// The encoded value of a cluster setting, as partitions exchange it during a forced recovery.
///
/// @param id see [ClusterSetting#id]
@SuppressWarnings("ArrayRecordComponent") // never compared
public record SettingValue(String id, byte[] value) {
  static <T> SettingValue of(ClusterSetting<T> setting, T value) {
    var out = new StateWriter();
    setting.writer().accept(value, out);
    return new SettingValue(setting.id(), out.toBytes());
  }

  static <T> SettingValue in(State state, ClusterSetting<T> setting) {
    return of(setting, state.settings().get(setting));
  }

  <T> T as(ClusterSetting<T> setting) {
    return setting.reader().apply(new StateReader(value));
  }
}
