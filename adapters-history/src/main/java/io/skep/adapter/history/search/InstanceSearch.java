package io.skep.adapter.history.search;

import static io.skep.adapter.history.sql.SearchSql.ROW;
import static io.skep.domain.view.Entity.PROCESS_INSTANCE;
import static io.skep.domain.view.ProcessInstanceFields.START_DATE;

import io.skep.adapter.history.sql.Dialect;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.SearchSql.Where;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.ValueIndex;
import io.skep.adapter.history.store.sum.InstanceCounts;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs one search for process instances, preferring query plans that stop once the page is full or
/// the count limit is reached.
///
/// Whether such a plan is fast depends on where the hits are, which statistics do not show. It
/// therefore gets a budget of SQLite instructions, and is then replaced by a plan that collects all
/// hits.
final class InstanceSearch {
  /// The instruction budget per counted hit: enough to check some variables of a few instances.
  private static final int STEPS_A_HIT = 150;

  /// The approximate instructions for reading an instance from an index and sorting it.
  private static final int STEPS_TO_SORT = 15;

  /// The approximate instructions for skipping an instance of another group.
  private static final int STEPS_TO_SKIP = 10;

  private final ResultReader reader;
  private final StatementInterrupt interruption;
  private final int mostCounted;
  private final Search search;
  private final InstanceFilter filter;
  private final InstanceGroups.Size size;

  /// A variable that must have one of several values.
  ///
  /// @param hashes the hashes as stored in [ValueIndex]
  private record Indexed(Condition variable, String hashes) {}

  /// @param reader within a transaction, so that all statements see the same snapshot
  InstanceSearch(
      ResultReader reader, StatementInterrupt interruption, int mostCounted, Search search)
      throws SQLException {
    this.reader = reader;
    this.interruption = interruption;
    this.mostCounted = mostCounted;
    this.search = search;
    filter = InstanceFilter.of(search.condition());
    size = filter.groups().size(reader, reach());
  }

  /// How many hits there are up to the end of the page.
  private long reach() {
    return (long) search.page().from() + search.page().limit();
  }

  Hits run() throws SQLException {
    Counted counted = count();
    Page page = search.page();
    List<Long> ids = counted.total() == 0 || page.limit() == 0 ? List.of() : page(counted);
    // Fields are read last, because SQLite would compute them for every row that it sorts.
    var rest = new Page(page.limit(), 0, page.after(), page.before());
    return reader.page(
        statements(Counted.among(ids.toString())),
        new Search(PROCESS_INSTANCE, search.condition(), search.orders(), rest, search.whole()),
        counted.total(),
        mostCounted);
  }

  // ---- the total

  private Counted count() throws SQLException {
    if (filter.isOfGroups() || size.instances() == 0) return new Counted(size.instances(), null);
    if (filter.variables().isEmpty()) return countAll();
    Indexed rarest = null;
    long fewest = Long.MAX_VALUE;
    for (Condition variable : filter.variables()) {
      String hashes = VariableValueFilter.hashes(variable);
      long entries = hashes.isEmpty() ? Long.MAX_VALUE : entries(hashes);
      if (entries >= fewest) continue;
      rarest = new Indexed(variable, hashes);
      fewest = entries;
    }
    boolean isNarrow = !filter.others().isEmpty() || size.instances() < size.ofAll() / 2;
    if (rarest != null && (fewest <= mostCounted || !isNarrow)) return countFrom(rarest);
    Sql byRow =
        statements(filter.byRow(SqliteDialect.of(search.condition())))
            .ids(Counted.WITH_IDS, mostCounted + 1);
    Counted counted = interruption.within(patience(), () -> Counted.read(reader, byRow));
    if (counted != null) return counted;
    return rarest == null ? countAll() : countFrom(rarest);
  }

  private long patience() {
    return (long) STEPS_A_HIT * mostCounted;
  }

  private Counted countAll() throws SQLException {
    String aggregates = Searcher.relates(search.condition()) ? Counted.WITH_IDS : Counted.TOTAL;
    SearchSql all = gathering(SqliteDialect.of(search.condition()));
    return Counted.read(reader, all.ids(aggregates, mostCounted + 1));
  }

  /// The number of index entries for the hashes, up to the count limit.
  private long entries(String hashes) throws SQLException {
    Sql sql = new Sql().add("SELECT count(*) FROM (SELECT 1 FROM " + ValueIndex.entries(hashes));
    return reader.one(sql.add(" LIMIT ").add(mostCounted + 1).add(")"), row -> row.getLong(1));
  }

  /// Joins from the matching variables to their instances, until the count limit is reached.
  private Counted countFrom(Indexed indexed) throws SQLException {
    Sql sql = new Sql().add("SELECT " + Counted.WITH_IDS + " FROM (SELECT DISTINCT " + ROW + ".id");
    sql.add(" FROM " + ValueIndex.entries(indexed.hashes()));
    sql.add(" CROSS JOIN variable v NOT INDEXED ON v.id = f.id");
    sql.add(" CROSS JOIN process_instance " + ROW + " NOT INDEXED");
    sql.add(" ON " + ROW + ".id = +v.processInstanceKey WHERE ");
    InstanceFilter.addTest(sql, indexed.variable(), "v");
    filter.without(indexed.variable()).byRow(SqliteDialect.FREQUENT).addTo(sql.add(" AND "));
    return Counted.read(reader, sql.add(" LIMIT ").add(mostCounted + 1).add(")"));
  }

  // ---- the page

  private List<Long> page(Counted counted) throws SQLException {
    boolean isFrequent = counted.total() > mostCounted;
    if (!isFrequent && counted.ids() != null) return ids(statements(Counted.among(counted.ids())));
    List<Long> ids = null;
    if (filter.isOfGroups()) ids = pageOfGroups();
    else if (isFrequent) ids = pageOfMany();
    if (ids != null) return ids;
    return ids(
        gathering(isFrequent ? SqliteDialect.FREQUENT : SqliteDialect.of(search.condition())));
  }

  /// Tries [#walk] for as long as [#byGroup] would take, estimated from the size of the groups.
  private @Nullable List<Long> pageOfGroups() throws SQLException {
    if (!isSortedBy(START_DATE) && !isSortedBy(PROCESS_INSTANCE.key())) return null;
    long sorted = isSortedBy(START_DATE) ? size.leading() : size.instances();
    List<Long> ids = interruption.within(STEPS_TO_SORT * sorted, this::walk);
    return ids != null ? ids : byGroup();
  }

  private @Nullable List<Long> pageOfMany() throws SQLException {
    // Each attempt would collect the related items again, without any benefit.
    if (filter.variables().isEmpty()
        && (filter.ofGroups().isEmpty() || Searcher.relates(search.condition()))) return null;
    long steps = patience() + STEPS_A_HIT * reach();
    if (isSortedBy(PROCESS_INSTANCE.key())) {
      if (filter.variables().isEmpty()) return walk();
      long ofOtherGroups = size.ofAll() - size.instances();
      return interruption.within(steps + STEPS_TO_SKIP * ofOtherGroups, this::walk);
    }
    if (!isSortedBy(START_DATE)) return null;
    if (filter.ofGroups().isEmpty()) return interruption.within(steps, this::walk);
    List<Long> ids = interruption.within(STEPS_A_HIT * size.leading(), this::walk);
    return ids != null ? ids : interruption.within(steps, this::byGroup);
  }

  private boolean isSortedBy(Field field) {
    return field.equals(
        search.orders().isEmpty() ? PROCESS_INSTANCE.key() : search.orders().getFirst().field());
  }

  /// Scans the instances in the order of the search, and tests each.
  private List<Long> walk() throws SQLException {
    Where test = filter.byRow(SqliteDialect.FREQUENT);
    if (!isSortedBy(PROCESS_INSTANCE.key())) return ids(statements(test));
    Page page = search.page();
    boolean isDescending = !search.orders().isEmpty() && search.orders().getFirst().isDescending();
    boolean isRising = isDescending == (page.before() != null);
    boolean hasCursor = page.after() != null || page.before() != null;
    // SQLite might begin at a bound instead of the cursor.
    String bounds =
        (hasCursor && isRising ? "" : ROW + ".id >= " + size.lowest() + " AND ")
            + (hasCursor && !isRising ? "" : ROW + ".id <= " + size.highest() + " AND ");
    return ids(statements(sql -> test.addTo(sql.add(bounds))));
  }

  /// Reads the instances of each group from the index on their start dates. A search in that order
  /// reads at most one page's worth of each group.
  private List<Long> byGroup() throws SQLException {
    Where inGroup =
        sql -> {
          sql.add(ROW + ".place IS g.place AND " + ROW + ".state IS g.state AND ");
          filter.withinGroups().byRow(SqliteDialect.FREQUENT).addTo(sql);
        };
    return ids(
        statements(inGroup)
            .pageIdsOfParts(
                search,
                InstanceCounts.TABLE + " g",
                sql -> filter.groups().addTest(sql, "g"),
                isSortedBy(START_DATE)));
  }

  private List<Long> ids(SearchSql hits) throws SQLException {
    return ids(hits.pageIds(search));
  }

  private List<Long> ids(List<Sql> statements) throws SQLException {
    var ids = new ArrayList<Long>();
    for (Sql sql : statements)
      if (ids.size() < search.page().limit()) ids.addAll(reader.numbers(sql));
    return ids;
  }

  private SearchSql gathering(Dialect dialect) {
    return SearchSql.of(dialect, PROCESS_INSTANCE, search.condition());
  }

  private static SearchSql statements(Where where) {
    return new SearchSql(SqliteDialect.PLAIN, PROCESS_INSTANCE, where);
  }
}
