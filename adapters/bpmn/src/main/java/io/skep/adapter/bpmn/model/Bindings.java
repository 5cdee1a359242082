package io.skep.adapter.bpmn.model;

import io.camunda.zeebe.model.bpmn.instance.zeebe.ZeebeBindingType;
import io.skep.domain.engine.process.deployment.Binding;

/// Reads binding types: which version of a decision, a form or a process an element means. The
/// checks of the library see to it that there is a tag if and only if it is needed.
final class Bindings {
  private Bindings() {}

  /// @param type `null` if the model does not say
  /// @param versionTag `null` if there is none
  static Binding of(ZeebeBindingType type, String versionTag) {
    return switch (type) {
      case deployment -> Binding.DEPLOYMENT;
      case versionTag -> Binding.taggedWith(versionTag == null ? "" : versionTag);
      case latest -> Binding.LATEST;
      case null -> Binding.LATEST;
    };
  }
}
