package io.skep.camunda7.services;

import io.skep.camunda7.model.ProcessTraits;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// What a read by the application depends on. An empty collection does not restrict it.
///
/// @param call for messages, such as `TaskQuery`
/// @param ignoresFailures whether it is needed to find and repair a failed step, or for other work
/// @param ids of instances, executions or tasks
/// @param isRightDespite accepts the uncommitted changes that do not affect the answer, or that the
///   caller adds to it
record Read(
    String call,
    boolean ignoresFailures,
    Collection<String> ids,
    Collection<String> businessIds,
    Collection<String> processIds,
    Predicate<Change> isRightDespite) {

  static Read of(
      String call,
      boolean ignoresFailures,
      @Nullable String id,
      @Nullable String businessId,
      Predicate<Change> isRightDespite) {
    return new Read(
        call, ignoresFailures, listOf(id), listOf(businessId), List.of(), isRightDespite);
  }

  /// A read through [Scope#variables], which adds what the transaction has set.
  static Read ofVariables(String call, String id) {
    return of(
        call, false, id, null, change -> change.movesNoneBut(ProcessTraits::startKeepsVariables));
  }

  /// A read of where instances are, and of nothing else.
  static Read ofProgress(String call, String id) {
    return of(call, false, id, null, change -> !change.movesInstances());
  }

  static List<String> listOf(@Nullable String value) {
    return value == null ? List.of() : List.of(value);
  }

  boolean namesInstances() {
    return !ids.isEmpty() || !businessIds.isEmpty();
  }

  boolean namesOne() {
    return (ids.isEmpty() ? businessIds : ids).size() == 1;
  }
}
