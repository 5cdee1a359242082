package io.skep.port.in.draft;

import io.skep.port.in.TenantScope;
import io.skep.port.in.query.ReadingException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Finds the faults that `skep check` finds.
public interface DraftChecks {
  /// Faults in the files are findings. A search that runs out of time or memory is incomplete.
  ///
  /// Fails with a [QueryRejectedException] if the files cannot even be read within these limits,
  /// and with a [ReadingException] if too many replays are waiting.
  ///
  /// @param fileName the only file to report warnings for; `null` for all
  /// @param includesDeployed whether the files can refer to what is deployed
  CompletionStage<Report> check(
      TenantScope scope, DraftFiles draft, @Nullable String fileName, boolean includesDeployed);

  /// The result of a check. What is not known is an empty text or the line 0.
  ///
  /// @param findings sorted by file and line
  record Report(List<String> files, List<Finding> findings, List<Exploration> searches) {}

  /// An error, for which a deployment is rejected, or a warning.
  ///
  /// @param rule such as `deadlock`
  /// @param path the steps of a run that leads to the fault
  record Finding(
      boolean isError,
      String rule,
      String file,
      int line,
      String processId,
      String elementId,
      String message,
      List<PathStep> path) {}

  /// An input to an instance, or the choice of a gateway.
  ///
  /// @param code of an error or escalation
  record PathStep(String action, String elementId, String code, int line, String text) {}

  /// How far a process was searched.
  ///
  /// @param stoppedEarly why states were left out, as a clause; empty if the search was complete
  record Exploration(String file, String processId, int states, String stoppedEarly) {}
}
