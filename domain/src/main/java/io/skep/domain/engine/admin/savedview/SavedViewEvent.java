package io.skep.domain.engine.admin.savedview;

import io.skep.domain.engine.Event;

/// Events of saved views. They have no records, because filter values can be personal data.
public sealed interface SavedViewEvent extends Event {
  /// A view was created or replaced.
  record ViewStored(SavedView view) implements SavedViewEvent {
    @Override
    public long key() {
      return view.key();
    }
  }

  /// A view was deleted.
  record ViewRemoved(long key) implements SavedViewEvent {}
}
