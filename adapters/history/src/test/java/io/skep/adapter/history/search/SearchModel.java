package io.skep.adapter.history.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.skep.domain.search.Cursor;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.out.MemoryHistory;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/// Compares a database's search results with those of a plain filter in memory.
public final class SearchModel {
  private static final int PAGE = 7;

  private final MemoryHistory memory = new MemoryHistory();

  /// Answers searches.
  @FunctionalInterface
  public interface Source {
    Hits search(Search search) throws SQLException;
  }

  /// Adds items, or replaces those with their ids.
  public void add(Entity entity, List<Hit> hits) {
    for (Hit hit : hits) memory.put(1, entity, hit);
  }

  public List<Hit> all(Entity entity) {
    return search(new Search(entity, Condition.ALWAYS, List.of(), Page.first(1_000), true)).hits();
  }

  public Hits search(Search search) {
    return memory.search(1, 0, search).toCompletableFuture().join();
  }

  /// Compares the page that a search asks for, and all its pages forwards and backwards.
  public void check(Search search, Source source) throws SQLException {
    assertEquals(search(search), source.search(search), search::toString);
    List<Hit> all = search(with(search, Page.first(1_000))).hits();
    var found = new ArrayList<Hit>();
    for (Cursor after = null; ; after = Cursor.of(found.getLast(), search.orders())) {
      if (!found.addAll(source.search(with(search, new Page(PAGE, 0, after, null))).hits())) break;
      assertTrue(found.size() <= all.size(), () -> "does not end: " + search);
    }
    assertEquals(all, found, () -> "forwards: " + search);
    if (all.isEmpty()) return;
    found = new ArrayList<>(List.of(all.getLast()));
    while (true) {
      var page = new Page(PAGE, 0, null, Cursor.of(found.getFirst(), search.orders()));
      if (!found.addAll(0, source.search(with(search, page)).hits())) break;
      assertTrue(found.size() <= all.size(), () -> "does not end: " + search);
    }
    assertEquals(all, found, () -> "backwards: " + search);
  }

  public void check(Tally tally, List<Tally.Group> found) {
    List<Tally.Group> expected = memory.count(1, 0, tally).toCompletableFuture().join();
    assertEquals(new HashSet<>(expected), new HashSet<>(found), tally::toString);
  }

  private static Search with(Search search, Page page) {
    return new Search(search.entity(), search.condition(), search.orders(), page, search.whole());
  }
}
