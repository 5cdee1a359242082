package io.skep.adapter.history;

import io.skep.adapter.history.PartitionIndex.Question;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.store.Database;
import io.skep.port.out.history.Cancellation;
import io.skep.port.out.history.HistoryException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A pool of read connections, which grows to as many as are used at once.
final class SearcherPool implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SearcherPool.class);

  private final Database database;
  private final Deque<Reader> free = new ArrayDeque<>();
  private boolean isClosed;

  private record Reader(Connection connection, Searcher searcher) {}

  SearcherPool(Database database) {
    this.database = database;
  }

  <T> T use(Question<T> question) throws SQLException {
    return use(Cancellation.NEVER, question);
  }

  <T> T use(Cancellation cancellation, Question<T> question) throws SQLException {
    if (cancellation.isCancelled()) throw HistoryException.cancelled();
    Reader reader = take();
    boolean isWell = false;
    try (var _ = database.segments().hold()) {
      T answer = reader.searcher.until(cancellation, () -> question.ask(reader.searcher));
      isWell = true;
      return answer;
    } finally {
      giveBack(reader, isWell);
    }
  }

  private Reader take() throws SQLException {
    synchronized (this) {
      if (!free.isEmpty()) return free.pop();
    }
    Connection connection = database.openForReading();
    return new Reader(connection, new Searcher(connection, database));
  }

  private void giveBack(Reader reader, boolean isWell) {
    synchronized (this) {
      if (isWell && !isClosed) {
        free.push(reader);
        return;
      }
    }
    close(reader);
  }

  private static void close(Reader reader) {
    try {
      reader.connection.close();
    } catch (SQLException e) {
      LOG.warn("Could not close a connection to the history: {}", e.getMessage());
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    free.forEach(SearcherPool::close);
    free.clear();
  }
}
