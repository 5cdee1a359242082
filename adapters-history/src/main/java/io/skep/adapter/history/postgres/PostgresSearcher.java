package io.skep.adapter.history.postgres;

import io.skep.adapter.history.search.HitReader;
import io.skep.adapter.history.search.Searcher;
import io.skep.adapter.history.search.Sql;
import io.skep.adapter.history.store.LocalStart;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/// Answers searches for what has left the local files of a partition.
///
/// @param start where those begin
record PostgresSearcher(Connection connection, int partitionId, LocalStart start) {
  private static final HitReader READER = new HitReader(PostgresSearcher::value);

  Hits search(Search search) throws SQLException {
    long total = total(search);
    var hits = new ArrayList<Hit>();
    boolean isCut = total > 0 && page(search, hits);
    boolean isOpen = total > Searcher.MOST_COUNTED;
    return new Hits(hits, Math.min(total, Searcher.MOST_COUNTED), isOpen, isCut);
  }

  private long total(Search search) throws SQLException {
    Sql sql = PostgresSql.total(partitionId, start, search, Searcher.MOST_COUNTED + 1);
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet total = statement.executeQuery()) {
        return total.next() ? total.getLong(1) : 0;
      }
    }
  }

  private boolean page(Search search, List<Hit> hits) throws SQLException {
    boolean isCut;
    Sql sql = PostgresSql.page(partitionId, start, search);
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet found = statement.executeQuery()) {
        isCut = READER.page(search, found, hits);
      }
    }
    if (search.page().after() == null && search.page().before() != null) Collections.reverse(hits);
    return isCut;
  }

  List<Tally.Group> count(Tally tally) throws SQLException {
    Sql sql = PostgresSql.count(partitionId, start, tally);
    try (PreparedStatement statement = connection.prepareStatement(sql.text())) {
      sql.bindTo(statement);
      try (ResultSet found = statement.executeQuery()) {
        return READER.groups(tally, found);
      }
    }
  }

  private static Object value(Field field, ResultSet found, int column) throws SQLException {
    return switch (field.type()) {
      case TEXT, JSON, CHOICE -> TextForm.read(found.getString(column));
      case TEXTS -> {
        Array array = found.getArray(column);
        if (array == null) yield List.of();
        yield Arrays.stream((String[]) array.getArray()).map(TextForm::read).toList();
      }
      case KEY, INTEGER, DATE -> {
        long number = found.getLong(column);
        yield found.wasNull() ? null : number;
      }
      case BOOLEAN -> {
        boolean flag = found.getBoolean(column);
        yield found.wasNull() ? null : flag;
      }
    };
  }
}
