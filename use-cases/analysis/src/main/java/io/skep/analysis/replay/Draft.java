package io.skep.analysis.replay;

import io.skep.analysis.memory.AnalysisMemory.Share;
import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.query.ReadingException;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// The files of one request of an editor, and the time and memory for working on them. After it has
/// thrown once, [#take] always throws.
public final class Draft implements Sandbox.Room {

  private final DraftFiles draft;
  private final HistoryReader history;
  private final ProcessReader reader;
  private final LongSupplier nanoTime;
  private final long startNanos;
  private @Nullable RuntimeException failure;

  Draft(DraftFiles draft, HistoryReader history, ProcessReader reader, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
    this.draft = draft;
    this.history = history;
    this.reader = reader.limitedBy(this::limits);
  }

  public List<Resource> files() {
    return draft.files();
  }

  public ProcessReader reader() {
    return reader;
  }

  /// Searches with the caller's tenants and permissions.
  public HistoryReader history() {
    return history;
  }

  String tenantId() {
    return draft.tenantId();
  }

  /// The earlier rules that deploying a file would replace by the current ones; `null` if there are
  /// none, or the history cannot be searched.
  public @Nullable ModelRules rulesReplacedBy(String fileName) {
    List<Resource> named = files().stream().filter(file -> file.name().equals(fileName)).toList();
    var readings = named.stream().map(file -> reader.read(file.name(), file.content())).toList();
    try {
      return RulesForecast.replacedBy(
          new ChangedFiles(named, readings, false), tenantId(), history);
    } catch (ReadingException _) {
      return null;
    }
  }

  /// A room for one of several sandboxes.
  public Part part() {
    return new Part(history.memory().part());
  }

  /// Has the time of its draft. Closing it gives its memory back.
  public final class Part implements Sandbox.Room, AutoCloseable {
    private final Share memory;

    private Part(Share memory) {
      this.memory = memory;
    }

    @Override
    public HeapLimits limits() {
      return Draft.this.limits();
    }

    @Override
    public void take(long bytes) {
      Draft.this.take(bytes, memory);
    }

    @Override
    public RuntimeException tooLarge() {
      return Draft.this.tooLarge();
    }

    @Override
    public void close() {
      memory.close();
    }
  }

  /// Throws as [#take] does.
  @Override
  public HeapLimits limits() {
    take(0);
    return history.memory().workLimits();
  }

  /// @throws Sandbox.OutOfRoom if the time or the memory is used up, or the client has gone
  /// @throws ReadingException if other requests hold the memory
  @Override
  public void take(long bytes) {
    take(bytes, history.memory());
  }

  private void take(long bytes, Share memory) {
    if (failure == null) failure = refusalOf(bytes, memory);
    if (failure != null) throw failure;
  }

  private @Nullable RuntimeException refusalOf(long bytes, Share memory) {
    if (history.scope().cancellation().isCancelled())
      return new Sandbox.OutOfRoom("the request was canceled");
    if (nanoTime.getAsLong() - startNanos > Allowance.PER_INSTANCE.toNanos())
      return new Sandbox.OutOfRoom(
          "it reached the limit of %d seconds".formatted(Allowance.PER_INSTANCE.toSeconds()));
    try {
      return bytes == 0 || memory.tryTake(bytes) ? null : tooLarge();
    } catch (ReadingException busy) {
      return busy;
    }
  }

  @Override
  public Sandbox.OutOfRoom tooLarge() {
    return new Sandbox.OutOfRoom("it needs more memory than a replay may use");
  }
}
