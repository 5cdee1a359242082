package io.skep.adapter.history.search;

import io.skep.adapter.history.StoreFixture;
import io.skep.adapter.history.retention.EndedMessages;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.BatchWriter;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.rows.EarlierRelease;
import io.skep.domain.json.Json;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.IncidentFields;
import io.skep.domain.view.MessageFields;
import io.skep.domain.view.ProcessDefinitionFields;
import io.skep.domain.view.ProcessInstanceFields;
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

  /// Element instances and jobs belong to the instances with lower keys.
  private static final int OWNERS = 8;

  /// Writes them as the rows of an earlier release.
  public void fill(Connection connection, List<Entity> entities) throws SQLException {
    EarlierRelease.createTables(connection);
    connection.setAutoCommit(false);
    addPlaces(connection);
    var batch = new Batch();
    for (Entity entity : entities)
      for (int id = 1; id <= ITEMS; id++) fill(batch.begin(entity, id), entity);
    try (var writer = new BatchWriter(connection)) {
      writer.write(batch);
    }
    connection.setAutoCommit(true);
  }

  /// Writes them into several runs, with earlier versions of some.
  public void fill(StoreFixture store, List<Entity> entities) throws SQLException {
    addPlaces(store.connection);
    for (int round = 0; round < 4; round++) {
      for (Entity entity : entities)
        for (int id = 1; id <= ITEMS; id++)
          // A former value never changes, because later ones may be differences to it.
          if (round == 0 || (entity != Entity.VARIABLE_VALUE && draw.random().nextInt(3) == 0))
            fill(
                round > 0 && draw.random().nextBoolean()
                    ? store.batch.change(entity, id)
                    : store.batch.begin(entity, id),
                entity);
      store.store(draw.random());
    }
    store.write();
  }

  public static Search all(Entity entity) {
    return new Search(entity, Condition.ALWAYS, List.of(), Page.first(1_000), true);
  }

  /// Reads them back.
  public static List<Hit> all(Searcher searcher, Entity entity) throws SQLException {
    return searcher.search(all(entity)).hits();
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
    // A higher number would have the other messages removed.
    if (entity == Entity.MESSAGE
        && row.number(table.column(MessageFields.END_NUMBER)) > EndedMessages.MOST)
      row.set(MessageFields.END_NUMBER, EndedMessages.MOST);
    if (table.hasColumn(Table.PLACE)) row.setPlace(random.nextInt(PLACES));
    relate(row, entity);
  }

  /// As in the engine, an incident is in the instance of its job and its element, and a called
  /// instance names its root and an element of its parent. Instances form chains of three.
  private void relate(Row row, Entity entity) {
    long id = row.id();
    switch (entity) {
      case ELEMENT_INSTANCE, JOB -> row.set(row.table().instanceColumn(), id % OWNERS);
      case INCIDENT -> {
        long key = 1L + draw.random().nextInt(ITEMS);
        if (key % OWNERS == 0) key--;
        row.set(IncidentFields.JOB_KEY, key)
            .set(IncidentFields.ELEMENT_INSTANCE_KEY, key)
            .set(IncidentFields.PROCESS_INSTANCE_KEY, key % OWNERS);
        if (draw.random().nextBoolean()) row.clear(IncidentFields.JOB_KEY);
      }
      case PROCESS_INSTANCE -> {
        if (id % 3 == 1 || id >= OWNERS)
          row.clear(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY)
              .clear(ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY)
              .clear(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY);
        else
          row.set(ProcessInstanceFields.PARENT_PROCESS_INSTANCE_KEY, id - 1)
              .set(ProcessInstanceFields.PARENT_ELEMENT_INSTANCE_KEY, OWNERS + id - 1)
              .set(ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY, id - (id - 1) % 3);
      }
      default -> {}
    }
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
