package io.skep.domain.engine.operation.transfer;

import io.skep.domain.engine.process.element.ElementState;

/// The `state` of an element in the instance format. It includes the states between two steps.
enum Stage {
  /// The element is about to be entered.
  BEFORE,
  ACTIVATING,
  ACTIVE,
  /// The element's work is done, but its completion has not started.
  DONE,
  COMPLETING,
  /// The element has only its outgoing flows left to take.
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
