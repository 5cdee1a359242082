package io.skep.adapter.history.postgres;

import io.skep.adapter.history.sql.ConditionSql;
import io.skep.adapter.history.sql.ResultReader;
import io.skep.adapter.history.sql.SearchSql;
import io.skep.adapter.history.sql.Sql;
import io.skep.domain.cluster.Routing;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Reach;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Answers searches for the archived rows of one or more partitions, within one transaction.
public final class PostgresSearcher {
  private final ResultReader reader;
  private final Reach.Archive reach;

  PostgresSearcher(ResultReader reader, Reach.Archive reach) {
    this.reader = reader;
    this.reach = reach;
  }

  /// Creates a searcher, if the archive has the marks of all shares.
  static PostgresSearcher of(ResultReader reader, Reach.Archive reach) throws SQLException {
    new ArchiveMarks(reader.connection()).require(reach.shares());
    return new PostgresSearcher(reader, reach);
  }

  /// Finds a page and the total. Counting stops at the sum of the partitions' count limits.
  public Hits search(Search search) throws SQLException {
    SearchSql statements = statements(search.entity(), search.condition());
    if (!reach.isCounted()) return reader.page(statements, search, Long.MAX_VALUE, 0);
    int most = ResultReader.MOST_COUNTED * reach.shares().size();
    long total = reader.numbers(statements.total(most + 1)).getFirst();
    return reader.page(statements, search, total, most);
  }

  /// Counts in groups.
  public List<Tally.Group> count(Tally tally) throws SQLException {
    return reader.groups(statements(tally.entity(), tally.condition()), tally);
  }

  private SearchSql statements(Entity entity, Condition condition) {
    return new SearchSql(
        reader.dialect(),
        entity,
        sql -> {
          addShares(sql, entity);
          new ConditionSql(sql.add(" AND "), reader.dialect())
              .add(condition, entity, SearchSql.ROW);
        });
  }

  private void addShares(Sql sql, Entity entity) {
    Long[] partitions =
        reach.shares().stream()
            .flatMap(PostgresSearcher::partitionsOf)
            .map(Long::valueOf)
            .toArray(Long[]::new);
    sql.add("t." + PostgresTable.PARTITION + " = ANY(").bind(partitions).add("::smallint[])");
    limit(sql, "t.instanceEnd > ", ArchiveShare::purgedUpToMs, Long.MIN_VALUE);
    String upTo = "t.instanceEnd <= ";
    switch (entity) {
      case AUDIT_LOG -> limit(sql, upTo, ArchiveShare::othersUpToMs, Long.MAX_VALUE);
      case DECISION_INSTANCE -> {
        String isAlone = "t." + PostgresTable.INSTANCE + " IS NULL OR ";
        limit(sql, isAlone + upTo, ArchiveShare::instancesUpToMs, Long.MAX_VALUE);
        limit(sql, "NOT " + isAlone + upTo, ArchiveShare::othersUpToMs, Long.MAX_VALUE);
      }
      default -> limit(sql, upTo, ArchiveShare::instancesUpToMs, Long.MAX_VALUE);
    }
    leaveOut(sql, PostgresTable.INSTANCE, all(ArchiveShare::instancesLeftOut));
    leaveOut(sql, PostgresTable.id(entity), all(ArchiveShare::othersLeftOut));
  }

  /// The values of [PostgresTable#PARTITION] that a share covers.
  private static Stream<Integer> partitionsOf(ArchiveShare share) {
    return share.partitionId() == Routing.DEPLOYMENT_PARTITION
        ? Stream.of(PostgresTable.HANDED_OVER, share.partitionId())
        : Stream.of(share.partitionId());
  }

  /// Adds a comparison with the time limit of each row's partition.
  ///
  /// @param open the limit that excludes no row
  private void limit(Sql sql, String comparison, ToLongFunction<ArchiveShare> time, long open) {
    if (reach.shares().stream().allMatch(share -> time.applyAsLong(share) == open)) return;
    var byPartition = new Long[reach.partitionId() + 1];
    Arrays.fill(byPartition, open);
    for (ArchiveShare share : reach.shares()) {
      byPartition[share.partitionId()] = time.applyAsLong(share);
      // A purge covers the rows of removed partitions, but no file has any of them.
      if (share.partitionId() == Routing.DEPLOYMENT_PARTITION && open == Long.MIN_VALUE)
        byPartition[PostgresTable.HANDED_OVER] = time.applyAsLong(share);
    }
    sql.add(" AND (" + comparison + "(").bind(byPartition);
    sql.add("::bigint[])[t." + PostgresTable.PARTITION + " + 1])");
  }

  private Long[] all(Function<ArchiveShare, List<Long>> keys) {
    return reach.shares().stream()
        .map(keys)
        .flatMap(List::stream)
        .filter(key -> key >= 0)
        .toArray(Long[]::new);
  }

  /// Excludes keys with an anti-join, which can use a hash table for any number of keys.
  private static void leaveOut(Sql sql, String column, Long[] keys) {
    if (keys.length == 0) return;
    sql.add(" AND NOT EXISTS(SELECT 1 FROM unnest(").bind(keys);
    sql.add(") k WHERE k = t." + column + ")");
  }
}
