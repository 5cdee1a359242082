package io.skep.adapter.history.search;

import static io.skep.domain.view.Entity.JOB;

import io.skep.adapter.history.search.SummedItems.Block;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Sql;
import io.skep.adapter.history.store.sum.SumTable;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Order;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.JobFields;
import io.skep.domain.view.field.Condition;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Searches for jobs in only those key blocks that can contain hits according to the job sums. Use
/// it within one transaction.
///
/// @param mostCounted the count limit, beyond which the total is only a lower bound
record JobSearch(ResultReader reader, int mostCounted, Search search) {
  /// With more blocks, an ordinary search may be faster: it stops when its page is full.
  private static final int FEW_BLOCKS = 4;

  /// Returns `null` if the sums do not help.
  @Nullable Hits run() throws SQLException {
    SumCondition test = SumCondition.of(JOB, search.condition());
    if (test == null || SumTable.JOBS.summedUpTo(reader.connection()) < 0) return null;
    if (isOfOpenJobs(search.condition()) && areFewOpen()) return null;
    var items = new SummedItems(reader, search.condition(), test);
    Order order = timeOrder();
    var blocks = new ArrayList<>(items.blocks(order));
    if (order == null) {
      if (blocks.size() > FEW_BLOCKS) return null;
      return reader.page(within(items, blocks), search, items.total(blocks), mostCounted);
    }
    long total = items.total(blocks);
    blocks.sort(Comparator.comparingLong(Block::rank));
    for (int read = 2; ; read *= 4) {
      Hits page = firstPage(within(items, blocks.subList(0, Math.min(read, blocks.size()))), total);
      if (read >= blocks.size() || endsBefore(page, order, blocks.get(read))) return page;
    }
  }

  private static boolean isOfOpenJobs(Condition condition) {
    return condition instanceof Condition.All(List<Condition> all)
        ? all.stream().anyMatch(JobSearch::isOfOpenJobs)
        : condition.equals(JobFields.END_TIME.exists(false));
  }

  /// Open jobs have an index, and a few of them may be spread over many blocks.
  private boolean areFewOpen() throws SQLException {
    Sql open = new Sql().add("SELECT total(items) FROM " + SumTable.JOBS.name());
    return reader.one(open.add(" WHERE endTime IS NULL"), row -> row.getLong(1)) < mostCounted;
  }

  /// The first order of a search for a first page, if the sums have bounds for it.
  private @Nullable Order timeOrder() {
    Page page = search.page();
    if (search.orders().isEmpty() || page.limit() == 0 || !page.equals(Page.first(page.limit())))
      return null;
    Order first = search.orders().getFirst();
    return SumTable.JOBS.times().contains(first.field()) ? first : null;
  }

  private static SearchSql within(SummedItems items, List<Block> blocks) throws SQLException {
    String ranges = items.ranges(blocks);
    return new SearchSql(
        SqliteDialect.PLAIN,
        JOB,
        sql -> {
          items.addKeys(sql.add(SearchSql.ROW + ".id IN ("), ranges);
          sql.add(")");
        });
  }

  /// Sorts the keys alone, because SQLite would compute all fields of every job that it sorts.
  private Hits firstPage(SearchSql candidates, long total) throws SQLException {
    var keys = new ArrayList<Long>();
    for (Sql sql : candidates.pageIds(search)) keys.addAll(reader.numbers(sql));
    var hits = new SearchSql(SqliteDialect.PLAIN, JOB, Counted.among(keys.toString()));
    return reader.page(hits, search, total, mostCounted);
  }

  private boolean endsBefore(Hits page, Order order, Block next) {
    if (!page.isCut() && page.hits().size() < search.page().limit()) return false;
    Long lastMs = (Long) page.hits().getLast().value(order.field());
    return SummedItems.rank(order, lastMs) < next.rank();
  }
}
