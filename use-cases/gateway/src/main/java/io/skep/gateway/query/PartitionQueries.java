package io.skep.gateway.query;

import io.skep.domain.cluster.Topology;
import io.skep.domain.encoding.CorruptStateException;
import io.skep.domain.engine.Rejection;
import io.skep.domain.protocol.PartitionQuery.QueryHistory;
import io.skep.domain.protocol.QueryResult.HistoryRead;
import io.skep.domain.search.ArchiveShare;
import io.skep.domain.search.HitOrder;
import io.skep.domain.search.Hits;
import io.skep.domain.search.LocalResult;
import io.skep.domain.search.PartitionChoice;
import io.skep.domain.search.Query;
import io.skep.domain.search.QueryForm;
import io.skep.domain.search.QueryMessage;
import io.skep.domain.search.Reach;
import io.skep.domain.search.ResultForm;
import io.skep.domain.search.Search;
import io.skep.domain.search.SearchRounds;
import io.skep.domain.search.Tally;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Field;
import io.skep.domain.view.field.Hit;
import io.skep.domain.view.field.Operator;
import io.skep.gateway.commands.TopologyWatch;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.query.ReadingException;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import io.skep.port.out.Scheduler;
import io.skep.port.out.history.Cancellation;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.IntStream;

/// Sends a search or count to the partitions that can have results, and merges their answers. It
/// checks neither tenants nor permissions: [QueriesUseCase] adds those to the query.
@Singleton
final class PartitionQueries {
  /// A page ends early once its texts exceed this many characters.
  private static final int MAX_PAGE_CHARS = 32 * 1024 * 1024;

  /// On a small heap, a page ends earlier.
  private static final int PAGE_CHARS =
      (int) Math.min(MAX_PAGE_CHARS, Runtime.getRuntime().maxMemory() / 12);

  /// Each partition gets a copy of a query, which is copied twice more in transit. Once the copies
  /// of one query take this fraction of the heap, its remaining partitions are asked one by one.
  private static final int PART_OF_HEAP = 64;

  /// A pseudo partition ID for hits that the gateway provides itself.
  private static final int HERE = 0;

  /// The most keys in one request to the archive. Each takes 9 bytes.
  private static final int MOST_LEFT_OUT = 20_000;

  private final CommandGateway gateway;
  private final Membership membership;
  private final TopologyWatch watch;
  private final DefinitionSource definitions;
  private final Clock clock;
  private final GatewaySettings settings;

  /// The IDs by which queries are cancelled. Different gateways start far apart.
  private final AtomicLong ids;

  @Inject
  PartitionQueries(
      CommandGateway gateway,
      Membership membership,
      TopologyWatch watch,
      Clock clock,
      GatewaySettings settings) {
    this.gateway = gateway;
    this.membership = membership;
    this.watch = watch;
    this.definitions = new DefinitionSource(membership, clock);
    this.clock = clock;
    this.settings = settings;
    ids = new AtomicLong(clock.nanoTime() * 0x9E3779B97F4A7C15L);
  }

  CompletionStage<Hits> search(Search search, Cancellation cancellation) {
    return search(search, List.of(), cancellation);
  }

  /// @param more additional hits to merge in, which no partition has
  CompletionStage<Hits> search(Search search, List<Hit> more, Cancellation cancellation) {
    var patience = new Patience(cancellation);
    return partitions(search, patience)
        .thenCompose(
            partitions -> {
              var sources = new ArrayList<>(partitions);
              if (!more.isEmpty()) sources.add(HERE);
              return splitIfPossible(
                  partitions,
                  isSplit ->
                      merge(
                          new SearchRounds(search, sources, isSplit, PAGE_CHARS), more, patience));
            });
  }

  /// Asks partitions round by round until the page is complete. One round of the partitions, and
  /// one of the archive, are usually enough.
  private CompletionStage<Hits> merge(SearchRounds rounds, List<Hit> more, Patience patience) {
    List<SearchRounds.Ask> asks = rounds.next();
    if (asks.isEmpty()) return CompletableFuture.completedFuture(rounds.result());
    var answers = new ArrayList<CompletableFuture<LocalResult<Hits>>>();
    for (SearchRounds.Ask ask : asks) {
      Search search = ask.search();
      answers.add(
          ask.partitionId() == HERE
              ? CompletableFuture.completedFuture(
                  LocalResult.whole(Hits.pageOf(more, search.orders(), search.page())))
              : ask(
                  ask.partitionId(),
                  search,
                  ask.reach(),
                  patience,
                  result -> ResultForm.readLocalHits(search.entity(), result)));
    }
    return all(answers)
        .thenCompose(
            found -> {
              for (int i = 0; i < found.size(); i++) rounds.accept(asks.get(i), found.get(i));
              return merge(rounds, more, patience);
            });
  }

  /// See [io.skep.port.in.query.Queries#count].
  CompletionStage<List<Tally.Group>> count(Tally tally, Cancellation cancellation) {
    Field distinct = tally.distinct();
    if (distinct == null) return added(tally, cancellation);
    Condition withValue =
        Condition.all(tally.condition(), Condition.compare(distinct, Operator.EXISTS, true));
    // All data of a process instance is in one place, so no key is counted twice.
    if (distinct.equals(tally.entity().processInstanceField()))
      return added(tally.with(withValue), cancellation);
    // Any other value may be on several partitions, and both in their files and in PostgreSQL.
    var by = new ArrayList<>(tally.by());
    by.add(distinct);
    return added(new Tally(tally.entity(), withValue, by, null), cancellation)
        .thenApply(groups -> sum(List.of(groups.stream().map(PartitionQueries::once).toList())));
  }

  /// Counts items that every partition has, on each partition that has a leader.
  CompletionStage<List<Tally.Group>> countOnEachLeader(Tally tally, Cancellation cancellation) {
    Topology topology = membership.topology();
    List<Integer> led =
        IntStream.rangeClosed(1, topology.openPartitionCount())
            .filter(partitionId -> definitions.isReachable(topology.leaderOf(partitionId)))
            .boxed()
            .toList();
    return added(tally, led, Reach.WHOLE, new Patience(cancellation));
  }

  /// Drops a group's last field, and counts the group as one distinct value of that field.
  private static Tally.Group once(Tally.Group group) {
    return new Tally.Group(group.values().subList(0, group.values().size() - 1), 1);
  }

  private CompletionStage<List<Tally.Group>> added(Tally tally, Cancellation cancellation) {
    var patience = new Patience(cancellation);
    return partitions(tally, patience)
        .thenCompose(
            partitions ->
                splitIfPossible(
                    partitions,
                    isSplit ->
                        added(tally, partitions, isSplit ? Reach.LOCAL : Reach.WHOLE, patience)));
  }

  private CompletionStage<List<Tally.Group>> added(
      Tally tally, List<Integer> partitions, Reach reach, Patience patience) {
    var answers = new ArrayList<CompletableFuture<LocalResult<List<Tally.Group>>>>();
    for (int partition : partitions)
      answers.add(ask(partition, tally, reach, patience, ResultForm::readLocalGroups));
    return all(answers)
        .thenCompose(
            local -> {
              var groups = new ArrayList<>(local.stream().map(LocalResult::found).toList());
              List<ArchiveShare> shares =
                  local.stream().map(LocalResult::rest).filter(Objects::nonNull).toList();
              if (shares.isEmpty()) return CompletableFuture.completedFuture(sum(groups));
              var archive = new Reach.Archive(shares, true);
              return ask(archive.partitionId(), tally, archive, patience, ResultForm::readGroups)
                  .thenApply(
                      archived -> {
                        groups.add(archived);
                        return sum(groups);
                      });
            });
  }

  /// Runs a query on several partitions with one request to the archive. If that request is not
  /// possible, runs the query again, and each partition reads its own archived rows.
  ///
  /// @param query takes whether the archive is read by one separate request
  private static <T> CompletionStage<T> splitIfPossible(
      List<Integer> partitions, Function<Boolean, CompletionStage<T>> query) {
    if (partitions.size() < 2) return query.apply(false);
    return query
        .apply(true)
        .exceptionallyCompose(
            failure ->
                failure instanceof CompletionException && failure.getCause() instanceof NotSplit
                    ? query.apply(false)
                    : CompletableFuture.failedStage(failure));
  }

  /// The archive cannot be read with one request.
  private static final class NotSplit extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  private static List<Tally.Group> sum(List<List<Tally.Group>> ofPartitions) {
    Map<List<Object>, Long> counts = new HashMap<>();
    for (List<Tally.Group> groups : ofPartitions)
      for (Tally.Group group : groups) counts.merge(group.values(), group.count(), Long::sum);
    Comparator<List<Object>> byValues =
        (a, b) -> {
          int order = 0;
          for (int i = 0; order == 0 && i < a.size(); i++)
            order = HitOrder.compareValues(a.get(i), b.get(i));
          return order;
        };
    return counts.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(byValues))
        .map(each -> new Tally.Group(each.getKey(), each.getValue()))
        .toList();
  }

  /// All answers in order, or the first failure.
  private static <T> CompletableFuture<List<T>> all(List<CompletableFuture<T>> answers) {
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
  }

  // ---- partitions

  /// The partition that would now answer a search of definitions: see [DefinitionSource].
  CompletionStage<Integer> definitionSource() {
    var definitions = new Tally(Entity.PROCESS_DEFINITION, Condition.ALWAYS, List.of(), null);
    return partitions(definitions, new Patience(Cancellation.NEVER)).thenApply(List::getFirst);
  }

  /// The partitions to query. Completes once the partition count is known.
  private CompletableFuture<List<Integer>> partitions(Query query, Patience patience) {
    var partitions = new CompletableFuture<List<Integer>>();
    awaitPartitions(query, patience, partitions);
    return partitions;
  }

  private void awaitPartitions(
      Query query, Patience patience, CompletableFuture<List<Integer>> partitions) {
    Topology topology = membership.topology();
    if (topology.partitionCount() > 0 && query.entity().isEverywhere())
      awaitSource(topology, patience, partitions);
    else if (topology.partitionCount() > 0)
      partitions.complete(PartitionChoice.of(query, topology));
    else if (patience.leftMs() > 0)
      watch.await(topology, patience.leftMs(), () -> awaitPartitions(query, patience, partitions));
    else
      partitions.completeExceptionally(
          refused(
              new Reply.Refused(
                  Reply.Reason.UNREACHABLE,
                  "Expected to reach a broker, but none is known yet",
                  -1)));
  }

  /// Chooses one partition, for a query that any of them can answer.
  private void awaitSource(
      Topology topology, Patience patience, CompletableFuture<List<Integer>> partitions) {
    OptionalInt source = definitions.choose(topology);
    long leftMs = patience.leftMs();
    if (source.isPresent()) partitions.complete(List.of(source.getAsInt()));
    else if (leftMs > 0)
      watch.await(
          topology,
          Math.min(leftMs, definitions.retryMs()),
          () -> awaitSource(membership.topology(), patience, partitions));
    else
      partitions.completeExceptionally(
          refused(
              new Reply.Refused(
                  Reply.Reason.NOT_LEADER,
                  "Expected to read from partition 1 or another partition, but no leader was reachable within %d ms"
                      .formatted(patience.ms),
                  -1)));
  }

  private <T> CompletableFuture<T> ask(
      int partitionId, Query query, Reach reach, Patience patience, Function<byte[], T> reader) {
    if (reach instanceof Reach.Archive archive) return askArchive(query, archive, patience, reader);
    CompletableFuture<T> answer =
        patience.turn.thenCompose(_ -> askNow(partitionId, query, reach, patience, reader));
    if (patience.sentBytes.get() > settings.heapBytes() / PART_OF_HEAP) patience.turn = answer;
    return answer;
  }

  private <T> CompletableFuture<T> askArchive(
      Query query, Reach.Archive archive, Patience patience, Function<byte[], T> reader) {
    if (archive.shares().stream().mapToLong(ArchiveShare::size).sum() > MOST_LEFT_OUT)
      return CompletableFuture.failedFuture(new NotSplit());
    return askNow(archive.partitionId(), query, archive, patience, reader)
        .exceptionallyCompose(
            failure -> {
              // The limit on groups applies to each partition separately.
              Reply reply = ReadingException.replyOf(failure);
              boolean isPossibleApart =
                  reply instanceof Reply.Answered(Rejection _)
                      || (reply instanceof Reply.Refused refused
                          && refused.reason() == Reply.Reason.ANSWER_TOO_LARGE);
              return CompletableFuture.failedFuture(isPossibleApart ? new NotSplit() : failure);
            });
  }

  private <T> CompletableFuture<T> askNow(
      int partitionId, Query query, Reach reach, Patience patience, Function<byte[], T> reader) {
    var answer = new CompletableFuture<T>();
    if (patience.cancellation.isCancelled()) return CompletableFuture.failedFuture(cancelled());
    long id = ids.incrementAndGet();
    var run = new QueryMessage.Run(query, id, Math.max(1, patience.leftMs()), reach);
    byte[] bytes = QueryForm.write(run);
    patience.sentBytes.addAndGet(bytes.length);
    send(new QueryHistory(partitionId, bytes), patience, reader, answer);
    Scheduler.Cancellable watching =
        patience.cancellation.onCancel(
            () -> {
              if (answer.completeExceptionally(cancelled())) cancel(partitionId, id);
            });
    var _ = answer.whenComplete((_, _) -> watching.cancel());
    return answer;
  }

  /// If this is lost, the query ends at its deadline.
  private void cancel(int partitionId, long id) {
    byte[] cancel = QueryForm.write(new QueryMessage.Cancel(id));
    gateway.send(new QueryHistory(partitionId, cancel), 0, _ -> {});
  }

  private static ReadingException cancelled() {
    return refused(
        new Reply.Refused(
            Reply.Reason.TIMEOUT,
            "Expected the client to wait for its search, but it disconnected",
            -1));
  }

  private <T> void send(
      QueryHistory command,
      Patience patience,
      Function<byte[], T> reader,
      CompletableFuture<T> answer) {
    gateway.send(
        command,
        Math.max(1, patience.leftMs()),
        reply -> {
          // A query changes nothing, so unlike a command it can be retried.
          boolean isLost =
              reply instanceof Reply.Refused refused
                  && refused.reason() == Reply.Reason.INTERRUPTED;
          if (isLost && patience.leftMs() > 0 && !answer.isDone())
            send(command, patience, reader, answer);
          else take(reply, reader, answer);
        });
  }

  private static <T> void take(
      Reply reply, Function<byte[], T> reader, CompletableFuture<T> answer) {
    if (!(reply instanceof Reply.Answered(HistoryRead(byte[] result)))) {
      answer.completeExceptionally(refused(reply));
      return;
    }
    try {
      answer.complete(reader.apply(result));
    } catch (CorruptStateException e) {
      answer.completeExceptionally(
          refused(new Reply.Refused(Reply.Reason.INTERNAL, e.getMessage(), -1)));
    }
  }

  private static ReadingException refused(Reply reply) {
    return new ReadingException(
        switch (reply) {
          case Reply.Refused refused -> refused.message();
          // A history uses this reason only for a query that it cannot parse.
          case Reply.Answered(Rejection rejection)
              when rejection.reason() == Rejection.Reason.INVALID_ARGUMENT ->
              "Expected all brokers to run this version of Skep before this search, but an older one cannot read it: upgrade them, then try again. Cause: "
                  + rejection.message();
          case Reply.Answered(Rejection rejection) -> rejection.message();
          case Reply.Answered answered ->
              "Expected a search result, but the response is a "
                  + answered.response().getClass().getSimpleName();
        },
        reply);
  }

  /// Tracks the remaining timeout of one query.
  private final class Patience {
    private final long startNanos = clock.nanoTime();
    private final long ms = settings.requestTimeout().toMillis();
    private final Cancellation cancellation;
    private final AtomicLong sentBytes = new AtomicLong();

    /// The next partition is asked when this is done.
    private volatile CompletableFuture<?> turn = CompletableFuture.completedFuture(null);

    private Patience(Cancellation cancellation) {
      this.cancellation = cancellation;
    }

    private long leftMs() {
      return ms - (clock.nanoTime() - startNanos) / 1_000_000;
    }
  }
}
