package io.skep.adapter.history.store.copy;

import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.UncheckedSqlException;
import io.skep.adapter.history.store.ElementDictionary;
import io.skep.adapter.history.store.Items;
import io.skep.adapter.history.store.Losses;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.adapter.history.store.copy.RowTransfer.Cell;
import io.skep.adapter.history.store.copy.RowTransfer.Item;
import io.skep.adapter.history.store.value.FormerValues;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.port.out.history.HistoryRetention;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Sends the items of a partition that is being removed to the partition that takes over, in chunks
/// that fit into a log entry.
public final class RowTransfers {
  /// The maximum size of a cell without its text, in bytes.
  private static final int CELL_BYTES = 48;

  /// A generous size for a [Losses.Entry] with its IDs, in bytes.
  private static final int LOSS_BYTES = 1_024;

  /// The most bytes that a character takes.
  private static final int CHAR_BYTES = 3;

  private final Connection connection;
  private final String origin;
  private final int maxBytes;
  private final int pieceChars;
  private final HistoryRetention.Heir heir;

  private final List<Item> items = new ArrayList<>();
  private final Set<Long> definitions = new TreeSet<>();
  private long bytes;

  /// Creates a sender.
  ///
  /// @param connection to the live file, which has the places
  /// @param origin see [RowTransfer#origin]
  /// @param maxBytes the maximum size of a log entry
  public RowTransfers(
      Connection connection, String origin, int maxBytes, HistoryRetention.Heir heir) {
    this.connection = connection;
    this.origin = origin;
    this.maxBytes = Math.min(maxBytes / 2, 2 << 20);
    pieceChars = Math.max(2, this.maxBytes / CHAR_BYTES / 4);
    this.heir = heir;
  }

  /// Sends a root instance with its called instances and all their items. The end date of the root
  /// is sent last: until then, the receiver neither deletes nor packs the family.
  ///
  /// @throws UncheckedIOException if the receiver does not take the rows
  public void addFamily(long rootKey, Items items) throws SQLException {
    Item root = null;
    var called = new ArrayList<Item>();
    for (long key : items.family(rootKey)) {
      items.allOf(
          key,
          each -> {
            if (each.table().entity() != Entity.PROCESS_INSTANCE)
              add(FormerValues.whole(each, items));
            return true;
          });
      Item instance = item(Row.copyOf(requireNonNull(items.find(Entity.PROCESS_INSTANCE, key))));
      if (key == rootKey) root = instance;
      else called.add(instance);
    }
    try {
      addInstances(requireNonNull(root), called);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// How many entries [#send(List)] can take.
  public int mostEntries() {
    return Math.max(1, maxBytes / CELL_BYTES);
  }

  /// Sends entries for the heir's record of the archive.
  public void send(List<Expiry.Erased> entries) throws IOException {
    byte[] rows = new RowTransfer(origin, List.of(), List.of(), entries, List.of()).toBytes();
    heir.adopt(new HistoryCommand.AdoptHistory(rows, List.of()));
  }

  /// Sends the record of what the history lacks.
  public void sendLosses(List<Losses.Entry> losses) throws IOException {
    int most = Math.max(1, maxBytes / LOSS_BYTES);
    for (int from = 0; from < losses.size(); from += most) {
      List<Losses.Entry> some = losses.subList(from, Math.min(losses.size(), from + most));
      byte[] rows = new RowTransfer(origin, List.of(), List.of(), List.of(), some).toBytes();
      heir.adopt(new HistoryCommand.AdoptHistory(rows, List.of()));
    }
  }

  /// Sends any item but a process instance.
  ///
  /// @throws UncheckedIOException if the receiver does not take the rows
  public void add(Row row) {
    try {
      addInPieces(item(row));
    } catch (SQLException e) {
      throw new UncheckedSqlException(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Item item(Row row) {
    var cells = new ArrayList<Cell>();
    for (int i = 0; i < row.table().columns().size(); i++) {
      Table.Column column = row.table().columns().get(i);
      if (row.has(i))
        cells.add(
            new Cell(
                column.name(),
                column.isText(),
                row.number(i),
                Objects.requireNonNullElse(row.text(i), ""),
                0));
    }
    return new Item(row.table().name(), row.id(), false, cells);
  }

  private void addInstances(Item root, List<Item> called) throws SQLException, IOException {
    long key = root.id();
    if (called.isEmpty() && root.cells().stream().noneMatch(this::isLong)) {
      add(root);
      return;
    }
    Predicate<Cell> isEnd = cell -> cell.column().equals(ProcessInstanceFields.END_DATE.name());
    addInPieces(
        new Item(root.table(), key, false, root.cells().stream().filter(isEnd.negate()).toList()));
    for (Item each : called) addInPieces(each);
    add(new Item(root.table(), key, true, root.cells().stream().filter(isEnd).toList()));
  }

  /// @param names of the columns after the first, which is the row's ID
  private static Item item(String table, List<String> names, ResultSet row) throws SQLException {
    var cells = new ArrayList<Cell>();
    for (int i = 2; i < names.size() + 2; i++) {
      Object value = row.getObject(i);
      String name = names.get(i - 2);
      if (value instanceof String text) cells.add(new Cell(name, true, 0, text, 0));
      else if (value != null) cells.add(new Cell(name, false, row.getLong(i), "", 0));
    }
    return new Item(table, row.getLong(1), false, cells);
  }

  /// Flows are numbers that the receiver remaps, so they are never split.
  private boolean isLong(Cell cell) {
    return cell.text().length() > pieceChars && !cell.column().equals(Table.FLOWS);
  }

  private void addInPieces(Item whole) throws SQLException, IOException {
    List<Cell> small = whole.cells().stream().filter(cell -> !isLong(cell)).toList();
    add(new Item(whole.table(), whole.id(), false, small));
    for (Cell cell : whole.cells()) {
      String text = cell.text();
      for (int from = 0; isLong(cell) && from < text.length(); ) {
        int to = Math.min(text.length(), from + pieceChars);
        if (Character.isHighSurrogate(text.charAt(to - 1)) && to < text.length()) to--;
        // Each piece repeats the short cells, because a variable is indexed by name and value.
        var cells = new ArrayList<>(small);
        cells.add(new Cell(cell.column(), true, 0, text.substring(from, to), from));
        add(new Item(whole.table(), whole.id(), true, cells));
        from = to;
      }
    }
  }

  private void add(Item item) throws SQLException, IOException {
    long size = 0;
    for (Cell cell : item.cells()) size += CELL_BYTES + (long) CHAR_BYTES * cell.text().length();
    if (bytes + size > maxBytes) send();
    bytes += size;
    items.add(item);
    for (Cell cell : item.cells()) {
      if (cell.column().equals(Table.PLACE))
        definitions.add(ElementDictionary.definitionOf(cell.number()));
      if (cell.column().equals(Table.FLOWS))
        for (String place : cell.text().split(",", -1))
          definitions.add(ElementDictionary.definitionOf(Long.parseLong(place)));
    }
  }

  /// Sends the buffered rows.
  public void send() throws SQLException, IOException {
    if (items.isEmpty()) return;
    var described = new ArrayList<RowTransfer.Definition>();
    for (long number : definitions) described.add(definition(number));
    String batches = Table.of(Entity.BATCH_OPERATION).name();
    heir.adopt(
        new HistoryCommand.AdoptHistory(
            new RowTransfer(origin, described, items, List.of(), List.of()).toBytes(),
            items.stream().filter(item -> item.table().equals(batches)).map(Item::id).toList()));
    items.clear();
    definitions.clear();
    bytes = 0;
  }

  private RowTransfer.Definition definition(long number) throws SQLException {
    var places = new ArrayList<Item>();
    long key = 0;
    try (Statement statement = connection.createStatement();
        ResultSet found =
            statement.executeQuery(
                "SELECT * FROM place WHERE id >= %d AND id < %d"
                    .formatted(
                        ElementDictionary.within(number, 0),
                        ElementDictionary.within(number + 1, 0)))) {
      ResultSetMetaData columns = found.getMetaData();
      var names = new ArrayList<String>();
      for (int i = 2; i <= columns.getColumnCount(); i++) names.add(columns.getColumnName(i));
      while (found.next()) {
        key = found.getLong("processDefinitionKey");
        places.add(item(Table.PLACE, names, found));
      }
    }
    return new RowTransfer.Definition(key, number, places);
  }
}
