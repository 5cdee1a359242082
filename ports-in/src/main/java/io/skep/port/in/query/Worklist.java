package io.skep.port.in.query;

import io.skep.domain.access.caller.Caller;
import io.skep.domain.json.JsonObject;
import io.skep.domain.search.Search;
import io.skep.domain.view.Entity;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Tasks of both implementations by the rules of Tasklist's API. Answers fail as those of
/// [Queries#one] do. A change that the task's state does not allow fails with a
/// [QueryRejectedException].
public interface Worklist {
  /// A task with what a list shows beside its own fields.
  ///
  /// @param task of [Entity#TASK]
  /// @param formId of its deployed or embedded form; `null` if it has none, or that was deleted
  /// @param formVersion `null` unless the form is deployed
  record Entry(Hit task, @Nullable String formId, @Nullable Long formVersion) {}

  /// A page of tasks.
  ///
  /// @param beginsList whether no task comes before these
  /// @param variables by the keys of the tasks
  record Listing(List<Entry> entries, boolean beginsList, Map<Long, List<Value>> variables) {}

  /// A variable that a task sees, or that its draft has.
  ///
  /// @param json canonical; the text `null` if only the draft has it, since clients parse it
  /// @param isCut whether `json` is only the beginning
  /// @param draft canonical; `null` if the draft does not have it
  record Value(String name, String tenantId, String json, boolean isCut, @Nullable String draft) {}

  /// Which variables are asked for.
  ///
  /// @param names empty for all
  /// @param isWhole by name, whether a long value is to be given whole. It stays cut if the answer
  ///   has no room
  record Wanted(List<String> names, Predicate<String> isWhole) {}

  /// One page. Tasks that lack the value of the first order come last, in both directions.
  ///
  /// @param search of [Entity#TASK], in an order by numbers or dates
  /// @param wanted without names for no variables
  CompletionStage<Listing> list(TenantScope scope, Search search, Wanted wanted);

  CompletionStage<Entry> one(TenantScope scope, long taskKey);

  /// Sorted by name. An open task has its draft beside them; a completed one has the values that it
  /// was completed with.
  CompletionStage<List<Value>> variables(TenantScope scope, long taskKey, Wanted wanted);

  /// A form of a process, for those who may read a task that shows it.
  ///
  /// @param version of a deployed form; 0 for the embedded one, or else the newest
  CompletionStage<Tasks.Form> form(
      TenantScope scope, long processDefinitionKey, String formId, long version);

  /// Gives a task to somebody.
  ///
  /// @param assignee `null` for the caller
  /// @param allowOverride whether it may have an assignee already
  CompletionStage<Entry> assign(
      TenantScope scope,
      Caller caller,
      long taskKey,
      @Nullable String assignee,
      boolean allowOverride);

  /// It has to have an assignee.
  CompletionStage<Entry> unassign(TenantScope scope, Caller caller, long taskKey);

  /// A user has to be its assignee. An application need not, nor anybody where nobody signs in.
  CompletionStage<Entry> complete(
      TenantScope scope, Caller caller, long taskKey, JsonObject variables);

  /// Replaces the draft, except for the masked values that
  /// [io.skep.domain.access.caller.MaskGuard#replacement] keeps. For those who could [#complete]
  /// the task.
  ///
  /// @param variables empty to discard it
  CompletionStage<Void> saveDraft(
      TenantScope scope, Caller caller, long taskKey, JsonObject variables);
}
