package io.skep.analysis.check;

import io.skep.analysis.check.PathStep.Action;
import java.util.List;

/// Something that the outside world can do to a process instance. It has no keys, so it applies to
/// every run that has had the same inputs before.
///
/// @param holder the position of the waiting element instance among all, oldest first
/// @param elements the indexes of the elements that it concerns; several only to activate them
/// @param code of the error or escalation; otherwise empty
record Input(Action action, int holder, List<Integer> elements, String code) {
  Input(Action action, int holder, int element) {
    this(action, holder, List.of(element), "");
  }
}
