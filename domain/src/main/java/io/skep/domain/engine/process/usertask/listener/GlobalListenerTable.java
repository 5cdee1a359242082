package io.skep.domain.engine.process.usertask.listener;

import io.skep.domain.encoding.RecordForm;
import io.skep.domain.encoding.StateReader;
import io.skep.domain.encoding.StateWriter;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.kernel.setting.ClusterSetting;
import io.skep.domain.engine.kernel.setting.SettingRecovery;
import io.skep.domain.engine.kernel.setting.SettingRecovery.Source;
import io.skep.domain.engine.kernel.setting.SettingTable;
import io.skep.domain.engine.process.job.JobKind;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.DistributeGlobalListeners;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the global task listeners, in the order in which they run.
public final class GlobalListenerTable {
  private static final RecordForm<GlobalListener> FORM = RecordForm.of(GlobalListener.class);

  /// A purge removes the listeners that clients have defined.
  public static final ClusterSetting<List<GlobalListener>> SETTING =
      ClusterSetting.of(
              "global-listeners",
              List.of(),
              GlobalListenerTable::write,
              GlobalListenerTable::readAll)
          .after(Replayed.MESSAGES_BY_SETTING)
          .keptByPurge(GlobalListenerTable::configured)
          .sentAs(all -> List.of(new DistributeGlobalListeners(all)))
          .recoveredBy(
              SettingRecovery.<List<GlobalListener>>from(Source.NEWEST)
                  .delaying(GlobalListenerCommand.class));

  private final SettingTable settings;

  public GlobalListenerTable(SettingTable settings) {
    this.settings = settings;
  }

  /// All of them. The list does not change.
  public List<GlobalListener> all() {
    return settings.get(SETTING);
  }

  /// Those that a configuration has defined.
  public List<GlobalListener> configured() {
    return configured(all());
  }

  private static List<GlobalListener> configured(List<GlobalListener> all) {
    return all.stream().filter(each -> each.source() == ListenerSource.CONFIGURATION).toList();
  }

  /// `null` if there is none.
  public @Nullable GlobalListener get(String id) {
    for (GlobalListener listener : all()) if (listener.id().equals(id)) return listener;
    return null;
  }

  /// The listeners that run for a step of a user task.
  public List<GlobalListener> hearing(JobKind step) {
    List<GlobalListener> listeners = all();
    if (listeners.isEmpty()) return listeners;
    return listeners.stream().filter(listener -> listener.hears(step)).toList();
  }

  public static void write(List<GlobalListener> listeners, StateWriter out) {
    out.writeInt(listeners.size());
    for (GlobalListener listener : listeners) FORM.write(listener, out);
  }

  public static List<GlobalListener> readAll(StateReader in) {
    var read = new ArrayList<GlobalListener>();
    for (int i = in.readCount(); i > 0; i--) read.add(FORM.read(in));
    return List.copyOf(read);
  }
}
