package io.skep.adapter.history.retention;

import io.skep.adapter.history.search.OpenSearch;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Contents;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.run.RunStore;
import io.skep.domain.search.Order;
import io.skep.domain.view.Entity;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.field.Operator;
import java.sql.Connection;

/// Limits the number of messages that are no longer buffered. The limit is not configurable and
/// depends only on the log order, so all replicas delete the same items.
public final class EndedMessages {
  /// The number of ended messages that each partition keeps.
  public static final int MOST = 100_000;

  private static final int NUMBER = Table.of(Entity.MESSAGE).column(MessageFields.END_NUMBER);

  private EndedMessages() {}

  /// The highest [MessageFields#END_NUMBER], 0 if there is none.
  public static long lastNumber(Contents contents) {
    long[] last = {0};
    new OpenSearch(contents.live(), contents.open())
        .inOrder(
            Entity.MESSAGE,
            MessageFields.END_NUMBER.exists(true),
            new Order(MessageFields.END_NUMBER, true),
            number -> number > last[0],
            messages -> messages.forEach(each -> last[0] = Math.max(last[0], each.number(NUMBER))));
    return last[0];
  }

  /// The highest number that a batch gives to a message, 0 if it ends none.
  public static long lastNumber(Batch batch) {
    long last = 0;
    for (Row row : batch.part(Entity.MESSAGE).rows) last = Math.max(last, row.number(NUMBER));
    return last;
  }

  /// Removes the oldest messages beyond the limit.
  public static void trim(long lastNumber, Connection live, RunStore store) {
    if (lastNumber <= MOST) return;
    new OpenSearch(live, store.items())
        .each(
            Entity.MESSAGE,
            MessageFields.END_NUMBER.compare(Operator.LESS_OR_EQUAL, lastNumber - MOST),
            store::remove);
  }
}
