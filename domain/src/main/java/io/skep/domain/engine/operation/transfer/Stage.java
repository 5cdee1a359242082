package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.process.element.ElementState;

/// The `state` of an element in the instance format. It includes the states between two steps.
enum Stage {
  /// About to be entered.
  BEFORE,
  ACTIVATING,
  ACTIVE,
  /// Its work is done, and nothing of its completion.
  DONE,
  COMPLETING,
  /// Only its flows are still to be taken.
  AFTER,
  TERMINATING;

  static Stage of(ElementState state) {
    return switch (state) {
      case ACTIVATING -> ACTIVATING;
      case ACTIVATED -> ACTIVE;
      case COMPLETING -> COMPLETING;
      case TERMINATING -> TERMINATING;
    };
  }
}
