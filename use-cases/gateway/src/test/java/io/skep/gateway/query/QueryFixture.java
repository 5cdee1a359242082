package io.skep.gateway.query;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.process.deployment.UpgradeOrigin;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.domain.search.HistoryLoss;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.ResultForm;
import io.skep.domain.search.Search;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.gateway.batch.BatchUseCases;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.gateway.instance.InstanceUseCases;
import io.skep.gateway.statistics.StatisticsUseCases;
import io.skep.gateway.task.TaskUseCases;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.query.BatchSelection;
import io.skep.port.in.query.DefinitionFiles;
import io.skep.port.in.query.HistoryLosses;
import io.skep.port.in.query.Inbox;
import io.skep.port.in.query.InstanceStatistics;
import io.skep.port.in.query.InstanceTrees;
import io.skep.port.in.query.JobStatistics;
import io.skep.port.in.query.Queries;
import io.skep.port.in.query.Tasks;
import io.skep.port.in.query.TimeStatistics;
import io.skep.port.in.query.UsageStatistics;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.MemoryHistory;
import io.skep.port.out.Reply;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

/// A gateway's queries over three partitions with a history in memory. Queries and answers go
/// through their bytes, and answers come at once.
public final class QueryFixture {
  public static final int PARTITIONS = 3;

  public final MemoryHistory history = new MemoryHistory();
  public final Queries queries;
  public final InstanceTrees trees;
  public final Tasks tasks;
  public final Inbox inbox;
  public final DefinitionFiles files;
  public final BatchSelection selection;
  public final JobStatistics jobs;
  public final InstanceStatistics instances;
  public final UsageStatistics usage;
  public final TimeStatistics times;

  /// What a partition finds. A test of more items than the history is quick with sets its own.
  public BiFunction<Integer, Search, Hits> searches =
      (partition, search) -> history.search(partition, 0, search).toCompletableFuture().join();

  /// What the histories lack.
  public final List<HistoryLoss> losses = new ArrayList<>();

  /// How large the answer of a partition may be.
  public int maxAnswerBytes = 4 << 20;

  /// What all partitions reply in place of an answer, `null` if they answer.
  public Reply refusal;

  /// What gives the rules of versions that have stored none.
  public UpgradeOrigin origin = new UpgradeOrigin(null);

  public QueryFixture() {
    var time = new SimulatedTime();
    var membership = FakeMembership.withLeaders(PARTITIONS, PARTITIONS);
    var partitions =
        new PartitionQueries(
            (command, _, _, listener) -> listener.onReply(answer(command)),
            membership,
            new TopologyWatch(membership, time),
            time,
            GatewaySettings.defaults());
    queries =
        new QueriesUseCase(
            partitions, new BatchOperations(partitions), () -> completedFuture(origin));
    trees = InstanceUseCases.trees(queries);
    tasks = TaskUseCases.tasks(queries);
    inbox = TaskUseCases.inbox(queries, trees);
    files = new DefinitionFilesUseCase(queries);
    selection = BatchUseCases.selection(queries, trees);
    HistoryLosses lost =
        (_, fromMs, toMs, _, _) ->
            completedFuture(losses.stream().filter(each -> each.overlaps(fromMs, toMs)).toList());
    jobs = StatisticsUseCases.jobs(queries, lost);
    instances = StatisticsUseCases.instances(queries, time);
    times = StatisticsUseCases.times(queries, lost);
    usage = StatisticsUseCases.usage(queries);
  }

  /// Adds an item on the partition of its id, or on the first if all partitions would have it.
  ///
  /// @param namesAndValues beside the key, which is the id
  public QueryFixture with(Entity entity, long id, Object... namesAndValues) {
    int partition = entity.isEverywhere() ? Routing.DEPLOYMENT_PARTITION : Routing.ofKey(id);
    if (partition < 1 || partition > PARTITIONS)
      throw new IllegalArgumentException("Expected a key of a partition, but it is " + id);
    var values = new HashMap<String, Object>();
    if (entity.key().type().has(id)) values.put(entity.key().name(), id);
    for (int i = 0; i < namesAndValues.length; i += 2)
      values.put(namesAndValues[i].toString(), namesAndValues[i + 1]);
    history.put(partition, entity, id, values);
    return this;
  }

  /// Has the second partition find so many items of an entity, whatever the condition, and count
  /// only as far as a history does.
  public void withMany(Entity entity, int count) {
    long before = Routing.key(2, 0);
    searches =
        (partition, search) -> {
          if (partition != 2 || search.entity() != entity) return Hits.NONE;
          long after = search.page().after() == null ? before : search.page().after().id();
          List<Object> values = Arrays.asList(new Object[entity.fields().size()]);
          List<Hit> hits =
              LongStream.rangeClosed(after + 1, before + count)
                  .limit(search.page().limit())
                  .mapToObj(id -> new Hit(id, values))
                  .toList();
          return new Hits(hits, Math.min(count, Page.MAX_LIMIT), count > Page.MAX_LIMIT);
        };
  }

  private Reply answer(PartitionRequest command) {
    if (refusal != null) return refusal;
    var query = (QueryHistory) command;
    int partition = query.partitionId();
    byte[] result =
        switch (QueryForm.read(query.query())) {
          case Search search ->
              ResultForm.write(search, searches.apply(partition, search), maxAnswerBytes);
          case Tally tally ->
              ResultForm.write(history.count(partition, 0, tally).toCompletableFuture().join());
        };
    return new Reply.Answered(new HistoryRead(result));
  }
}
