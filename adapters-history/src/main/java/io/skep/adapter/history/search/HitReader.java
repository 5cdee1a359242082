package io.skep.adapter.history.search;

import io.skep.domain.search.Entity;
import io.skep.domain.search.Field;
import io.skep.domain.search.Hit;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.search.Use;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Reads what searches have found.
///
/// @param values how a database gives them
public record HitReader(Values values) {
  /// How much text a page may have, in UTF-16 units. It has to fit into a message between brokers.
  private static final int MOST_CHARS = 1_000_000;

  /// Reads the value of a field.
  @FunctionalInterface
  public interface Values {
    Object read(Field field, ResultSet found, int column) throws SQLException;
  }

  /// Reads a page from rows that have the number first, and then the fields in their order.
  ///
  /// @return whether it would have grown too large with all that was found
  public boolean page(Search search, ResultSet found, List<Hit> hits) throws SQLException {
    int left = MOST_CHARS;
    while (found.next()) {
      if (left <= 0) return true;
      Hit hit = hit(search.entity(), search.whole(), found);
      hits.add(hit);
      left -= charsOf(hit);
    }
    return false;
  }

  /// Reads groups from rows that have their values first, and then the count.
  public List<Tally.Group> groups(Tally tally, ResultSet found) throws SQLException {
    var groups = new ArrayList<Tally.Group>();
    while (found.next()) {
      var group = new Object[tally.by().size()];
      for (int i = 0; i < group.length; i++)
        group[i] = values.read(tally.by().get(i), found, i + 1);
      groups.add(new Tally.Group(Arrays.asList(group), found.getLong(group.length + 1)));
    }
    return groups;
  }

  private static int charsOf(Hit hit) {
    int chars = 0;
    for (Object value : hit.values()) if (value instanceof String text) chars += text.length();
    return chars;
  }

  Hit hit(Entity entity, boolean whole, ResultSet found) throws SQLException {
    var read = new Object[entity.fields().size()];
    for (Field field : entity.fields()) {
      Object value = values.read(field, found, field.index() + 2);
      if (value instanceof String text && field.is(Use.CUT) && !whole)
        value = text.substring(0, Math.min(text.length(), Field.CUT_CHARS));
      read[field.index()] = value;
    }
    return new Hit(found.getLong(1), Arrays.asList(read));
  }
}
