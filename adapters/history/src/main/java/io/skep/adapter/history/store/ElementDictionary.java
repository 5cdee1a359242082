package io.skep.adapter.history.store;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.copy.RowTransfer;
import io.skep.domain.engine.process.deployment.ProcessDefinition;
import io.skep.domain.engine.process.element.Place;
import io.skep.domain.engine.process.element.model.Element;
import io.skep.domain.engine.process.element.model.ElementType;
import io.skep.domain.engine.process.element.model.Flow;
import io.skep.domain.expression.ProcessReader;
import io.skep.domain.view.value.BpmnElementType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.agrona.collections.Long2LongHashMap;

/// Assigns a number, called a place, to each element and flow of a process, and stores them in the
/// table `place`. Items refer to the place, so names and IDs are written once instead of per item.
public final class ElementDictionary {
  /// A place is the process's number shifted by this many bits, plus the element's model index.
  private static final int ELEMENT_BITS = 20;

  private static final long NONE = -1;

  private final ProcessReader reader;
  private final Long2LongHashMap numbers = new Long2LongHashMap(NONE);
  private final List<ProcessDefinition> added = new ArrayList<>();
  private final List<RowTransfer.Definition> adopted = new ArrayList<>();

  /// Loads the processes that already have a number.
  public ElementDictionary(Connection connection, ProcessReader reader) throws SQLException {
    this.reader = reader;
    String roots =
        "SELECT id >> %1$d, processDefinitionKey FROM place WHERE id & (1 << %1$d) - 1 = 0"
            .formatted(ELEMENT_BITS);
    Statements.query(connection, roots, row -> numbers.put(row.getLong(2), row.getLong(1)));
  }

  /// Verifies the names and IDs that items take with them when they leave the partition.
  public static void verify(Connection live) throws SQLException {
    new TableChecksums(live).verify("place"::equals);
  }

  /// The number of the element at which an instance is.
  public long of(Place place) {
    return of(place.definition(), place.element().index());
  }

  /// The number of an element of a process; 0 is the index of the process itself.
  public long of(ProcessDefinition definition, int element) {
    long number = numbers.get(definition.key());
    if (number == NONE) {
      number = numbers.size() + 1L;
      numbers.put(definition.key(), number);
      added.add(definition);
    }
    return number << ELEMENT_BITS | element;
  }

  /// The number of the process that a place belongs to.
  public static long definitionOf(long place) {
    return place >> ELEMENT_BITS;
  }

  /// The place of the same element in the process with another number.
  public static long within(long number, long place) {
    return number << ELEMENT_BITS | (place & ((1L << ELEMENT_BITS) - 1));
  }

  /// Returns the local number for a process from a removed partition. The process may be deleted.
  public long adopt(RowTransfer.Definition definition) {
    if (!numbers.containsKey(definition.key())) {
      numbers.put(definition.key(), numbers.size() + 1L);
      adopted.add(definition);
    }
    return numbers.get(definition.key());
  }

  /// The number of a flow, which comes after those of the elements.
  public long of(ProcessDefinition definition, Flow flow) {
    return of(definition, index(definition, flow));
  }

  private static int index(ProcessDefinition definition, Flow flow) {
    return definition.model().elements().size() + flow.index();
  }

  /// Writes the places that were newly assigned, within the open transaction.
  ///
  /// @see #written
  public void write(Connection connection) throws SQLException {
    for (RowTransfer.Definition definition : adopted)
      for (RowTransfer.Item place : definition.places())
        write(within(numbers.get(definition.key()), place.id()), place.cells(), connection);
    if (added.isEmpty()) return;
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT OR REPLACE INTO place VALUES(?,?,?,?,?,?,?,?,?,?)")) {
      byte[] file = null;
      Map<String, String> names = Map.of();
      for (ProcessDefinition definition : added) {
        byte[] content = definition.deployed().resource().content();
        if (!Arrays.equals(content, file)) names = reader.describe(content).names();
        file = content;
        write(definition, names, insert);
      }
    }
  }

  private static void write(long id, List<RowTransfer.Cell> cells, Connection connection)
      throws SQLException {
    var sql = new StringBuilder("INSERT OR REPLACE INTO place(id");
    for (RowTransfer.Cell cell : cells)
      sql.append(", \"").append(cell.column().replace("\"", "")).append('"');
    sql.append(") VALUES(").append(id).append(", ?".repeat(cells.size())).append(')');
    try (PreparedStatement insert = connection.prepareStatement(sql.toString())) {
      int parameter = 1;
      for (RowTransfer.Cell cell : cells)
        insert.setObject(parameter++, cell.isText() ? cell.text() : (Object) cell.number());
      insert.executeUpdate();
    }
  }

  /// Discards all numbers after a purge, which has deleted every row that refers to them.
  public void purge() {
    numbers.clear();
    added.clear();
    adopted.clear();
  }

  /// Whether [#write] has work.
  public boolean isChanged() {
    return !added.isEmpty() || !adopted.isEmpty();
  }

  /// Marks the new places as stored. Call it after the transaction is committed.
  public void written() {
    added.clear();
    adopted.clear();
  }

  private void write(
      ProcessDefinition definition, Map<String, String> names, PreparedStatement insert)
      throws SQLException {
    for (Element element : definition.model().elements())
      write(definition, element.index(), element.id(), element.type(), names, insert);
    for (Flow flow : definition.model().flows())
      write(
          definition, index(definition, flow), flow.id(), ElementType.SEQUENCE_FLOW, names, insert);
  }

  private void write(
      ProcessDefinition definition,
      int index,
      String id,
      ElementType type,
      Map<String, String> names,
      PreparedStatement insert)
      throws SQLException {
    String versionTag = definition.model().versionTag();
    insert.setLong(1, of(definition, index));
    insert.setLong(2, definition.key());
    insert.setString(3, definition.bpmnProcessId());
    insert.setString(4, names.get(definition.bpmnProcessId()));
    insert.setInt(5, definition.version());
    insert.setString(6, versionTag.isEmpty() ? null : versionTag);
    insert.setString(7, definition.tenantId());
    insert.setString(8, id);
    insert.setString(9, names.get(id));
    insert.setInt(10, BpmnElementType.of(type).number());
    insert.executeUpdate();
  }
}
