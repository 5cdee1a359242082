package io.skep.port.in.query;

import io.skep.domain.view.Entity;
import io.skep.domain.view.WaitReason;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/// Reports why a process instance waits, from the data that the caller may read.
public interface WaitReasons {
  /// The number of element instances that one call covers.
  int MAX_ELEMENTS = 100;

  /// The reasons of active element instances by ascending key, and then those of the process
  /// instance. An ended instance has none. Fails as [Queries#one] does for the instance.
  ///
  /// @param elementInstanceKeys at most [#MAX_ELEMENTS], among which the process instance's key
  ///   selects the process; empty for the process and its first active elements
  /// @param withJobControls whether the caller may see the pauses and limits of jobs
  CompletionStage<Report> of(
      TenantScope scope,
      long processInstanceKey,
      List<Long> elementInstanceKeys,
      boolean withJobControls);

  /// The reasons that elements had at an earlier time, as far as the history keeps them: jobs, user
  /// tasks, child instances and messages. They have no subjects. Fails as [#of] does.
  ///
  /// @param elementInstanceKeys at most [#MAX_ELEMENTS], which were active at that time
  /// @param atMs epoch milliseconds
  CompletionStage<Report> at(
      TenantScope scope, long processInstanceKey, List<Long> elementInstanceKeys, long atMs);

  /// The reasons that one call found.
  ///
  /// @param isTruncated whether elements were left out
  record Report(List<Wait> waits, boolean isTruncated) {}

  /// One reason of one element instance.
  ///
  /// @param elementId of the element that waits, or the process ID
  /// @param eventId of the event that is waited for; otherwise the same as `elementId`
  /// @param subject what is waited for, if it is an item of the history that the caller may read
  record Wait(
      long elementInstanceKey,
      String elementId,
      String eventId,
      Relation relation,
      WaitReason reason,
      @Nullable Subject subject) {}

  /// A job, user task, timer, message subscription or child instance.
  record Subject(Entity entity, Hit item) {}

  /// How a reason belongs to its element.
  enum Relation {
    /// The element itself waits for it.
    OWN,
    /// One of the events of an event-based gateway.
    ALTERNATIVE,
    /// A boundary event, or the start event of an event sub-process.
    ATTACHED
  }
}
