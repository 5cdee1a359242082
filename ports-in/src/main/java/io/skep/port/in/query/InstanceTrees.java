package io.skep.port.in.query;

import io.skep.domain.view.field.Condition;
import io.skep.domain.view.field.Hit;
import io.skep.port.in.TenantScope;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Follows the calls between process instances and the nesting of elements, to any depth. A call is
/// not followed into or through an instance that the scope may not read. The returned stages fail
/// like [Queries#one].
public interface InstanceTrees {

  /// Returns the chain of calling instances, from the outermost one that is still in the history to
  /// the instance itself.
  CompletionStage<List<Hit>> callHierarchy(TenantScope scope, long processInstanceKey);

  /// Returns a condition that matches the incidents of an instance and of the instances it called.
  CompletionStage<Condition> incidentsOfInstance(TenantScope scope, long processInstanceKey);

  /// Returns a condition that matches the incidents of an element, of its nested elements, and of
  /// the instances that these have called.
  CompletionStage<Condition> incidentsOfElement(TenantScope scope, long elementInstanceKey);

  /// Returns a condition that matches the variables of an element instance and of all enclosing
  /// scopes. The element instance must be known to belong to the process instance.
  CompletionStage<Condition> variablesOfElement(
      TenantScope scope, long elementInstanceKey, long processInstanceKey);

  /// Like [#variablesOfElement], but omits variables that an inner variable of the same name
  /// shadows.
  CompletionStage<Condition> effectiveVariablesOfElement(
      TenantScope scope, long elementInstanceKey, long processInstanceKey);
}
