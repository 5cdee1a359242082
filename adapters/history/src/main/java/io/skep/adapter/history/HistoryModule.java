package io.skep.adapter.history;

import dagger.Binds;
import dagger.Module;
import io.skep.port.in.query.HistoryMoves;
import io.skep.port.in.query.RetentionShortfalls;
import io.skep.port.out.history.History;
import io.skep.port.out.history.HistoryFeed;
import io.skep.port.out.history.HistoryRetention;

/// The history in local files. Needs [HistorySettings] and a `ProcessReader`.
@Module
public interface HistoryModule {
  @Binds
  History history(LocalHistory history);

  @Binds
  HistoryFeed feed(LocalHistory history);

  @Binds
  HistoryRetention retention(LocalRetention retention);

  @Binds
  RetentionShortfalls shortfalls(LocalRetention retention);

  @Binds
  HistoryMoves moves(LocalHistory history);
}
