package io.skep.port.in.query;

import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Turns ended process instances into scenario files for `skep test`.
public interface InstanceScenarios {

  /// A scenario that passes against the models in which its instance ran.
  ///
  /// @param name a file name without a directory
  /// @param content YAML
  /// @param notes what the scenario leaves out; they are also comments in the content
  record ScenarioFile(String name, String content, List<String> notes) {}

  /// Reads the history with the caller's permissions and masks, and changes nothing.
  ///
  /// Fails with a [QueryRejectedException] if the instance is not found, has not ended, or cannot
  /// be repeated from its history.
  CompletionStage<ScenarioFile> of(TenantScope scope, long processInstanceKey);
}
