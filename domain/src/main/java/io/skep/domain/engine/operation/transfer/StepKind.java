package io.skep.domain.engine.operation.transfer;

/// The kinds of pending steps: the values of `step` in the instance format.
enum StepKind {
  TAKE_FLOW,
  BEGIN_SCOPE,
  ENTER_EVENT,
  ENTER_ELEMENT,
  COMPLETE,
  CONTINUE_LISTENERS,
  CONTINUE_TASK,
  CONTINUE_AD_HOC,
  CHECK_CONDITION,
  CONTINUE_LOOP,
  RETRY,
  TERMINATE,
  TERMINATE_EMPTIED
}
