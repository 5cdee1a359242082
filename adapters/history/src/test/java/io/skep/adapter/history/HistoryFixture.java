package io.skep.adapter.history;

import io.skep.domain.engine.Engine;
import io.skep.domain.engine.EngineFixture;
import io.skep.domain.engine.EngineFixture.Step;
import io.skep.domain.engine.EngineSurvey;
import io.skep.domain.engine.Event;
import io.skep.domain.engine.admin.history.Expiry;
import io.skep.domain.engine.admin.history.HistoryCommand;
import io.skep.domain.search.Hits;
import io.skep.domain.search.Page;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.query.RetentionShortfalls.LargeInstances;
import io.skep.port.out.SystemTime;
import io.skep.port.out.history.HistoryException;
import io.skep.port.out.history.HistoryFeed.Backfill;
import io.skep.port.out.history.HistoryRetention;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/// A test partition whose turns are indexed by a history in files.
final class HistoryFixture implements AutoCloseable {
  private static final int PARTITION = 1;

  EngineFixture engine = new EngineFixture();
  final BlockingQueue<HistoryException> failures = new LinkedBlockingQueue<>();
  HistoryDisk.Gauge gauge = HistoryDisk::measure;

  /// The highest logic version that the history is given.
  int newestLogic = Engine.LOGIC_VERSION;

  private HistorySettings settings;
  private LocalHistory history;
  private LocalRetention retention;

  /// The look for old rows that is under way, `null` if none is.
  private CompletableFuture<HistoryRetention.Due> look;

  HistoryFixture(Path directory) {
    this(new HistorySettings(true, directory, Duration.ofDays(36_500), 1_000));
  }

  HistoryFixture(HistorySettings settings) {
    this.settings = settings;
    open();
    engine.onStep(step -> tell(step, position()));
  }

  /// Another replica's history of the partition.
  static LocalHistory open(HistorySettings settings) {
    var other = new LocalHistory(settings, new SystemTime(), DescribedFiles.READER);
    other.resume(PARTITION, 0, _ -> {});
    return other;
  }

  private void open() {
    history = new LocalHistory(settings, new SystemTime(), DescribedFiles.READER);
    history.resume(PARTITION, 0, failures::add);
    retention =
        new LocalRetention(settings, history, (directory, own) -> gauge.measure(directory, own));
    look = null;
  }

  /// Takes the turns of another partition, in which nothing has happened yet.
  void follow(EngineFixture other) {
    engine = other;
    onTurn(_ -> {});
  }

  /// Indexes each turn that advances the position, as a partition does, and passes it to a
  /// listener.
  void onTurn(Consumer<Step> listener) {
    var last = new AtomicLong(position());
    engine.onStep(
        step -> {
          if (last.getAndSet(position()) == position()) return;
          tell(step, position());
          listener.accept(step);
        });
  }

  /// Reads the state through a survey, and reports the partition's current position.
  Backfill backfill(EngineSurvey survey) {
    return new Backfill() {
      @Override
      public boolean next(Consumer<Event> events) {
        return survey.next(events);
      }

      @Override
      public long position() {
        return HistoryFixture.this.position();
      }
    };
  }

  LocalHistory history() {
    return history;
  }

  void tell(Step step, long position) {
    history.accept(
        PARTITION,
        position,
        engine.nowMs(),
        Math.min(newestLogic, step.logicVersion()),
        step.events(),
        step.causes());
    history.awaitRoom(PARTITION);
  }

  long position() {
    return engine.engine().position();
  }

  /// Restarts the history from its files.
  void restart() {
    restart(settings);
  }

  /// Likewise, with other settings.
  void restart(HistorySettings changed) {
    settings = changed;
    history.stop();
    open();
  }

  /// Does what a leader does about old rows, until there are none.
  void expire() {
    while (true) {
      Expiry expiry = dueAt(engine.nowMs());
      if (expiry.isEmpty()) return;
      engine.process(new HistoryCommand.ExpireHistory(expiry));
    }
  }

  /// Like [#expire], after the look that [#expireSome] has begun.
  void expireAll() {
    if (look != null && !look.join().expiry().isEmpty())
      engine.process(new HistoryCommand.ExpireHistory(look.join().expiry()));
    look = null;
    expire();
  }

  /// What a leader finds at that time, once all turns so far are written.
  Expiry dueAt(long nowMs) {
    all(Entity.PROCESS_DEFINITION);
    return retention.due(PARTITION, 0, nowMs).toCompletableFuture().join().expiry();
  }

  /// What a leader finds now, if the controlled clock has moved forward by some time.
  Expiry dueAfterMove(Duration move) {
    all(Entity.PROCESS_DEFINITION);
    long nowMs = engine.nowMs();
    return retention
        .due(PARTITION, 0, nowMs, periodMs -> nowMs + move.toMillis() - periodMs)
        .toCompletableFuture()
        .join()
        .expiry();
  }

  List<LargeInstances> largeInstances() {
    return retention.largeInstances(PARTITION);
  }

  long shortfallMs() {
    return retention.shortfallMs(PARTITION);
  }

  /// Does what the leader of a partition does that is being removed.
  ///
  /// @param maxBytes of a log entry
  void handOver(int maxBytes, HistoryRetention.Heir heir) throws IOException {
    while (true) {
      all(Entity.PROCESS_DEFINITION);
      Expiry gone = retention.handOver(PARTITION, 1, maxBytes, heir);
      if (gone.isEmpty()) return;
      engine.process(new HistoryCommand.ExpireHistory(gone));
    }
  }

  /// One step of [#expire], which does not wait for PostgreSQL.
  void expireSome() {
    if (look != null && !look.isDone()) return;
    if (look != null && !look.join().expiry().isEmpty())
      engine.process(new HistoryCommand.ExpireHistory(look.join().expiry()));
    all(Entity.PROCESS_DEFINITION);
    look = retention.due(PARTITION, 0, engine.nowMs()).toCompletableFuture();
  }

  Hits search(Search search) {
    return history.search(PARTITION, position(), search).toCompletableFuture().join();
  }

  /// All of an entity, by the names of their fields; those without a value are left out.
  List<Map<String, Object>> all(Entity entity) {
    return all(entity, Condition.ALWAYS);
  }

  List<Map<String, Object>> all(Entity entity, Condition condition) {
    return search(new Search(entity, condition, List.of(), Page.first(1_000), true)).hits().stream()
        .map(hit -> byName(entity, hit))
        .toList();
  }

  private static Map<String, Object> byName(Entity entity, Hit hit) {
    var values = new HashMap<String, Object>();
    for (var field : entity.fields())
      if (hit.value(field) != null) values.put(field.name(), hit.value(field));
    return values;
  }

  @Override
  public void close() {
    history.stop();
  }
}
