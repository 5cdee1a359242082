package io.skep.adapter.history.search;

import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.json.Json;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;

/// Fills a partition's files with random rows.
public record RandomFiles(RandomSearch draw) {
  /// Of each entity; their numbers begin with 1.
  public static final int ITEMS = 24;

  private static final int PLACES = 5;

  /// Writes and commits them.
  public void fill(Connection connection, List<Entity> entities) throws SQLException {
    connection.setAutoCommit(false);
    addPlaces(connection);
    var batch = new Batch();
    for (Entity entity : entities)
      for (int id = 1; id <= ITEMS; id++) fill(batch.begin(entity, id), entity);
    new BatchWriter(connection).write(batch);
    connection.setAutoCommit(true);
  }

  /// Reads them back.
  public static List<Hit> all(Searcher searcher, Entity entity) throws SQLException {
    return searcher
        .search(new Search(entity, Condition.ALWAYS, List.of(), Page.first(1_000), true))
        .hits();
  }

  private void addPlaces(Connection connection) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO place VALUES(?,?,?,?,?,?,?,?,?,?)")) {
      for (int place = 0; place < PLACES; place++) {
        insert.setInt(1, place);
        for (int column = 2; column < 10; column++) insert.setString(column, draw.text());
        insert.setInt(2, draw.random().nextInt(4));
        insert.setInt(5, draw.random().nextInt(4));
        insert.setInt(10, draw.random().nextInt(4));
        insert.executeUpdate();
      }
    }
  }

  /// Leaves some columns empty.
  private void fill(Row row, Entity entity) {
    SplittableRandom random = draw.random();
    Table table = Table.of(entity);
    for (Field field : entity.fields()) {
      if (!table.hasColumn(field.name()) || random.nextInt(4) == 0) continue;
      int column = table.column(field);
      switch (field.type()) {
        case TEXT, JSON ->
            row.set(
                column,
                field.equals(ProcessDefinitionFields.EVENT_PROPERTIES)
                    ? eventProperties()
                    : draw.text(field));
        case TEXTS -> row.set(column, texts(random.nextInt(3)));
        case CHOICE -> row.set(column, random.nextInt(field.choices().size()));
        case KEY, INTEGER, DATE -> row.set(column, draw.number(field));
        case BOOLEAN -> row.set(column, random.nextBoolean());
      }
    }
    if (table.hasColumn(Table.PLACE)) row.setPlace(random.nextInt(PLACES));
  }

  /// SQL reads these as JSON.
  private String eventProperties() {
    var json = new StringBuilder("{");
    Json.appendQuoted(json, draw.text());
    Json.appendQuoted(json.append(":{\"toolName\":"), draw.text());
    return json.append("}}").toString();
  }

  private String texts(int count) {
    var array = new StringBuilder("[");
    for (int i = 0; i < count; i++) Json.appendQuoted(array.append(i == 0 ? "" : ","), draw.text());
    return array.append(']').toString();
  }
}
