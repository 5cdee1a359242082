package io.skep.domain.engine.admin.listener;

import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Rejection.Reason;
import io.skep.domain.engine.Replayed;
import io.skep.domain.engine.Turn;
import io.skep.domain.engine.admin.setting.ClusterSettings;
import io.skep.domain.engine.kernel.setting.SettingChanged;
import io.skep.domain.engine.process.deployment.Distributions;
import io.skep.domain.engine.process.usertask.listener.GlobalListener;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerCommand.*;
import io.skep.domain.engine.process.usertask.listener.GlobalListenerTable;
import io.skep.domain.engine.process.usertask.listener.ListenerSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Handles the commands that define global task listeners, which come from the configuration or
/// from clients, and distributes the resulting list to all partitions.
public final class GlobalListeners {
  private GlobalListeners() {}

  public static void process(GlobalListenerCommand command, Turn turn) {
    switch (command) {
      case ConfigureGlobalListeners(List<GlobalListener> configured) -> configure(configured, turn);
      case CreateGlobalListener(GlobalListener listener) -> create(listener, turn);
      case UpdateGlobalListener(GlobalListener listener) -> update(listener, turn);
      case DeleteGlobalListener(String id) -> delete(id, turn);
      case ReadGlobalListeners _ ->
          turn.answer(new Answer.GlobalListenersRead(turn.state().globalListeners().all()));
      case DistributeGlobalListeners(List<GlobalListener> listeners) -> change(-1, listeners, turn);
    }
  }

  /// Replaces the configured listeners. Each also replaces a client's listener with the same ID.
  private static void configure(List<GlobalListener> configured, Turn turn) {
    GlobalListenerTable table = turn.state().globalListeners();
    var all = new ArrayList<>(configured);
    for (GlobalListener listener : table.all()) {
      boolean isConfigured = listener.source() == ListenerSource.CONFIGURATION;
      if (!isConfigured && configured.stream().noneMatch(each -> each.id().equals(listener.id())))
        all.add(listener);
    }
    all.sort(GlobalListener.ORDER);
    if (!all.equals(table.all()))
      ClusterSettings.publish(GlobalListenerTable.SETTING, List.copyOf(all), turn);
  }

  private static void create(GlobalListener listener, Turn turn) {
    if (isRefused(listener, "create", turn)) return;
    if (turn.state().globalListeners().get(listener.id()) != null) {
      turn.reject(
          Reason.ALREADY_EXISTS,
          "Expected to create a global listener with id '%s', but it already exists"
              .formatted(listener.id()));
      return;
    }
    replace(null, listener, turn);
  }

  private static void update(GlobalListener listener, Turn turn) {
    if (isRefused(listener, "update", turn)) return;
    GlobalListener before = find(listener.id(), "update", turn);
    if (before != null) replace(before, listener, turn);
  }

  private static void delete(String id, Turn turn) {
    GlobalListener before = find(id, "delete", turn);
    if (before != null) replace(before, null, turn);
  }

  private static boolean isRefused(GlobalListener listener, String verb, Turn turn) {
    String problem = listener.problem();
    if (problem == null) return false;
    turn.reject(
        Reason.INVALID_ARGUMENT,
        "Expected to %s a global listener, but its %s".formatted(verb, problem));
    return true;
  }

  private static @Nullable GlobalListener find(String id, String verb, Turn turn) {
    GlobalListener found = turn.state().globalListeners().get(id);
    if (found == null)
      turn.reject(
          Reason.NOT_FOUND,
          "Expected to %s a global listener with id '%s', but there is none".formatted(verb, id));
    return found;
  }

  /// @param before `null` to create a listener
  /// @param after `null` to delete a listener
  private static void replace(
      @Nullable GlobalListener before, @Nullable GlobalListener after, Turn turn) {
    var all = new ArrayList<>(turn.state().globalListeners().all());
    all.remove(before);
    if (after != null) all.add(after);
    var answer = new Answer.GlobalListenersRead(after == null ? List.of() : List.of(after));
    if (!turn.replays(Replayed.MESSAGES_BY_SETTING)) {
      ClusterSettings.change(GlobalListenerTable.SETTING, sorted(all), answer, turn);
      return;
    }
    long key = turn.nextKey();
    change(key, all, turn);
    Distributions.begin(key, answer, List.of(new DistributeGlobalListeners(all)), turn);
  }

  /// Stores the list. A running task transition keeps the listeners with which it began.
  private static void change(long key, List<GlobalListener> listeners, Turn turn) {
    turn.append(new SettingChanged<>(key, GlobalListenerTable.SETTING, sorted(listeners)));
  }

  private static List<GlobalListener> sorted(List<GlobalListener> listeners) {
    return listeners.stream().sorted(GlobalListener.ORDER).toList();
  }
}
