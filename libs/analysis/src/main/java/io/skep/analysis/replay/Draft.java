package io.skep.analysis.replay;

import io.skep.analysis.past.HistoryReader;
import io.skep.analysis.sandbox.Sandbox;
import io.skep.domain.engine.HeapLimits;
import io.skep.domain.engine.admin.clustervariable.ClusterVariableCommand.CreateClusterVariable;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.expression.ProcessReader;
import io.skep.port.in.draft.DraftFiles;
import io.skep.port.in.query.ReadingException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The files of one request of an editor, and the time and memory for working on them. After it has
/// thrown once, [#take] always throws.
public final class Draft implements Sandbox.Room {
  /// What a [Sandbox] needs to deploy models that are already parsed.
  ///
  /// @param files placeholders that only the reader understands
  public record Models(ProcessReader reader, List<Resource> files) {}

  private final DraftFiles draft;
  private final HistoryReader history;
  private final ProcessReader reader;
  private final long startNanos = System.nanoTime();
  private @Nullable RuntimeException failure;

  Draft(DraftFiles draft, HistoryReader history, ProcessReader reader) {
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

  /// The draft's models, and the latest versions of the other processes and decisions that they
  /// call, if the caller may read them. Forms and linked resources are assumed to be deployed.
  ///
  /// @throws QueryRejectedException if a deployment would refuse the files
  public Models withDeployed() {
    var library = new ModelLibrary(history, reader, ChangedFiles.parse(files(), reader, this));
    ModelSet models = library.latestIn(draft.tenantId());
    return new Models(models, models.files());
  }

  /// The current cluster variables of the draft's tenant that the caller may read.
  public List<CreateClusterVariable> clusterVariables() {
    return new ModelLibrary(history, reader).clusterVariables(draft.tenantId());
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
    if (failure == null) failure = refusalOf(bytes);
    if (failure != null) throw failure;
  }

  private @Nullable RuntimeException refusalOf(long bytes) {
    if (history.scope().cancellation().isCancelled())
      return new Sandbox.OutOfRoom("the request was canceled");
    if (System.nanoTime() - startNanos > Allowance.PER_INSTANCE.toNanos())
      return new Sandbox.OutOfRoom(
          "it reached the limit of %d seconds".formatted(Allowance.PER_INSTANCE.toSeconds()));
    try {
      return bytes == 0 || history.memory().tryTake(bytes) ? null : tooLarge();
    } catch (ReadingException busy) {
      return busy;
    }
  }

  @Override
  public Sandbox.OutOfRoom tooLarge() {
    return new Sandbox.OutOfRoom("it needs more memory than a replay may use");
  }
}
