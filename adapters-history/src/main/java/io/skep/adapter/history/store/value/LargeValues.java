package io.skep.adapter.history.store.value;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import io.skep.adapter.history.sql.Statements;
import io.skep.adapter.history.store.Batch;
import io.skep.adapter.history.store.Row;
import io.skep.adapter.history.store.Table;
import io.skep.domain.view.Entity;
import io.skep.domain.view.ProcessInstanceFields;
import io.skep.domain.view.VariableValueFields;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Turns the large values of rows into the cells of a [SharedColumn] while the rows are written.
/// For the writer's thread, within its transaction.
public final class LargeValues {
  private static final String INSTANCE = ProcessInstanceFields.PROCESS_INSTANCE_KEY.name();
  private static final String ROOT = ProcessInstanceFields.ROOT_PROCESS_INSTANCE_KEY.name();
  private static final int VARIABLE_KEY =
      Table.of(Entity.VARIABLE_VALUE).column(VariableValueFields.VARIABLE_KEY);

  /// A text of this length that another root instance has just written is stored once for all
  /// further ones, such as a signal's receivers. It fills a page anyway, so the place of its key
  /// hardly matters.
  private static final int ANY_ROOT_CHARS = 4_096;

  private static final int RECENT_TEXTS = 256;

  private final Connection connection;
  private final SharedTexts texts;
  private final DifferenceChains chains;

  private final PreparedStatement find;
  private final PreparedStatement insert;
  private final Map<Entity, PreparedStatement> owners = new EnumMap<>(Entity.class);

  /// The hashes of the strings in the rows that are being written. Many may have the same string.
  private final IdentityHashMap<String, String> hashes = new IdentityHashMap<>();

  /// Texts by key that are stored after the replaced ones are deleted. They then reuse those pages,
  /// which would otherwise be written as zeros and stay in the file.
  private final Map<String, String> deferred = new LinkedHashMap<>();

  /// By hash, the root instance that first wrote each recent long text.
  private final LinkedHashMap<String, Long> firstRoots = new LinkedHashMap<>(16, 0.75f, true);

  private boolean isSharing;

  public LargeValues(Connection connection) throws SQLException {
    this.connection = connection;
    texts = new SharedTexts(connection);
    chains = new DifferenceChains(connection);
    find = connection.prepareStatement("SELECT 1 FROM " + SharedTexts.TABLE + " WHERE key = ?");
    insert = connection.prepareStatement("INSERT INTO " + SharedTexts.TABLE + " VALUES(?, ?)");
  }

  /// Whether large values are shared. Initially they are not: release 0.4 cannot read such cells.
  public boolean isSharing() {
    return isSharing;
  }

  /// Sets whether the rows that are written from now on share their large values.
  public void share(boolean isSharing) {
    this.isSharing = isSharing;
  }

  /// Runs the write of a table's rows, deletes the texts that only their old cells used, and stores
  /// those of the new cells.
  public void around(SharedColumn column, List<Row> rows, Statements.Work write)
      throws SQLException {
    Set<String> replaced = new TreeSet<>();
    if (!texts.isEmpty()) texts.addKeys(column, "id", overwritten(column, rows), replaced);
    write.run();
    texts.release(replaced);
    for (var text : deferred.entrySet()) store(text.getKey(), text.getValue());
    deferred.clear();
    if (!hashes.isEmpty()) hashes.clear();
    chains.forget();
  }

  /// A new row replaces a stored one if a survey or an adoption repeats it.
  private List<Long> overwritten(SharedColumn column, List<Row> rows) throws SQLException {
    long lastId = Statements.number(connection, "SELECT max(id) FROM " + column.table().name());
    int index = column.index();
    var ids = new ArrayList<Long>();
    for (Row row : rows)
      if (row.id() <= lastId && (row.isNew() || row.isRemoved() || row.isSet(index)))
        ids.add(row.id());
    return ids;
  }

  /// Whether a row needs a [#cell] instead of its text.
  ///
  /// @param index see [SharedColumn#index]
  public boolean isLarge(Row row, int index) {
    if (row.isRemoved() || row.isEmpty(index)) return false;

    String text = row.text(index);
    return isSharing && text != null && text.length() >= SharedColumn.LEAST_CHARS;
  }

  /// Whether a large value may become a difference, so that the earlier rows of its table must be
  /// written before its [#cell] is made. An adopted value is no difference: it arrives in pieces,
  /// and possibly twice, so its base could change.
  public static boolean mayBeDifference(SharedColumn column, Row row) {
    return column == SharedColumn.FORMER_VALUE && row.isNew() && !row.isAdopted();
  }

  /// Returns what a row stores for its large value. Call it within [#around].
  public byte[] cell(SharedColumn column, Row row, Batch batch) throws SQLException {
    String text = requireNonNull(row.text(column.index()));
    if (mayBeDifference(column, row)) {
      byte[] difference = chains.encode(row.id(), row.number(VARIABLE_KEY), text);
      if (difference != null) return difference;
    }
    long instanceKey = number(column.entity(), row.id(), INSTANCE, batch);
    long rootKey = number(Entity.PROCESS_INSTANCE, instanceKey, ROOT, batch);
    String hash = hashes.computeIfAbsent(text, SharedTexts::hash);
    long ownerKey = rootKey == 0 ? instanceKey : rootKey;
    String key =
        SharedTexts.key(
            text.length() >= ANY_ROOT_CHARS && isOfAnotherRoot(hash, ownerKey) ? 0 : ownerKey,
            hash);
    // A variable that a survey has not reached has no row, so nothing would ever delete its text.
    if (instanceKey == 0 && !row.isNew()) return key.getBytes(US_ASCII);
    // The next row may need a former value as its base.
    if (column == SharedColumn.FORMER_VALUE) store(key, text);
    else deferred.put(key, text);
    return key.getBytes(US_ASCII);
  }

  /// Other texts keep their root instance, so that the size of an instance can be measured.
  private boolean isOfAnotherRoot(String hash, long rootKey) {
    Long first = firstRoots.putIfAbsent(hash, rootKey);
    if (firstRoots.size() > RECENT_TEXTS) firstRoots.pollFirstEntry();
    return first != null && first != rootKey;
  }

  /// Reads the column that links an entity's item to its instance or root; 0 if it is empty.
  private long number(Entity entity, long id, String name, Batch batch) throws SQLException {
    Table table = Table.of(entity);
    Row row = batch.get(entity, id);
    int column = table.column(name);
    if (row != null && (row.isNew() || row.isSet(column))) return row.number(column);
    PreparedStatement select = owners.get(entity);
    if (select == null) {
      select = connection.prepareStatement("SELECT %s FROM %s WHERE id = ?".formatted(name, table));
      owners.put(entity, select);
    }
    select.setLong(1, id);
    try (ResultSet found = select.executeQuery()) {
      return found.next() ? found.getLong(1) : 0;
    }
  }

  private void store(String name, String text) throws SQLException {
    byte[] key = name.getBytes(US_ASCII);
    find.setBytes(1, key);
    try (ResultSet found = find.executeQuery()) {
      if (found.next()) return;
    }
    insert.setBytes(1, key);
    insert.setString(2, text);
    insert.executeUpdate();
    insert.clearParameters();
  }
}
