package io.skep.domain.engine.kernel.setting;

import io.skep.domain.engine.Event;

/// A cluster setting has a new value on this partition.
///
/// @param key of the change on the partition where a client requested it, otherwise -1
public record SettingChanged<T>(long key, ClusterSetting<T> setting, T value) implements Event {}
