package io.skep.gateway.directory;

import static java.util.stream.Collectors.joining;

import io.skep.domain.access.PermissionType;
import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.access.ResourceType;
import io.skep.domain.access.TaskAction;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.access.caller.Standing;
import io.skep.domain.directory.Authorization;
import io.skep.domain.directory.Memberships;
import io.skep.domain.directory.Memberships.Owner;
import io.skep.port.in.access.Operation;
import io.skep.port.in.directory.Explanations.Explanation;
import io.skep.port.in.directory.Explanations.Question;
import io.skep.port.in.directory.Explanations.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Explains, from the [Standing] of a user or other owner, whether it has a permission and which
/// authorizations or roles grant it. Used by [ExplanationsUseCase] for one question.
final class Explainer {
  private final Standing standing;
  private final Memberships memberships;
  private final Caller caller;
  private final boolean isOpen;
  private final List<String> notes;

  /// @param isOpen whether every caller may do everything
  Explainer(Standing standing, boolean isOpen) {
    this.standing = standing;
    this.isOpen = isOpen;
    memberships = standing.memberships();
    caller = standing.caller();
    notes = new ArrayList<>(standing.notes());
  }

  Explanation explain(Question question) {
    Permit permit = question.permit();
    if (permit == null)
      return new Explanation(standing, tenants(), null, reasons(_ -> true), List.of(), "", notes);
    String id = question.resourceId();
    List<Permit> enough = enoughFor(permit);
    Predicate<Authorization> allows = each -> enough.stream().anyMatch(one -> gives(each, one, id));
    List<Reason> reasons = reasons(allows);
    if (!reasons.isEmpty()
        && reasons.stream().allMatch(each -> each.authorization().property() != null))
      notes.add(
          "This applies only to tasks for which they are the assignee or a candidate, as the authorizations specify.");
    boolean isAllowed = isAllowedByRoles(permit) || isOpen || !reasons.isEmpty();
    return new Explanation(
        standing,
        tenants(),
        isAllowed,
        reasons,
        reasons(allows.negate().and(each -> each.resourceType() == permit.resourceType())),
        isAllowed ? "" : missing(permit, id),
        notes);
  }

  private List<Reason> reasons(Predicate<Authorization> counts) {
    var reasons = new ArrayList<Reason>();
    for (Authorization each : memberships.authorizations()) {
      if (!counts.test(each)) continue;
      for (List<Owner> chain : memberships.chainsTo(new Owner(each.ownerType(), each.ownerId())))
        reasons.add(new Reason(chain, each));
    }
    return reasons;
  }

  /// The permit, and those that include it.
  private static List<Permit> enoughFor(Permit permit) {
    PermissionType permission = permit.permission();
    if (permission.name().startsWith("CREATE_BATCH_OPERATION_"))
      return List.of(permit, new Permit(ResourceType.BATCH, PermissionType.CREATE));
    for (TaskAction action : TaskAction.values()) {
      List<Permit> permits = action.permits();
      if (permits.getFirst().equals(permit) || permits.getLast().equals(permit)) return permits;
    }
    return List.of(permit);
  }

  private static boolean gives(Authorization authorization, Permit permit, String id) {
    if (authorization.resourceType() != permit.resourceType()
        || !authorization.permissions().contains(permit.permission())) return false;
    if (authorization.property() != null || authorization.resourceId().equals(Reach.WILDCARD))
      return true;
    return !permit.countsOnAllOnly() && (id.isEmpty() || id.equals(authorization.resourceId()));
  }

  /// The four roles allow operations without authorizations. Adds a note on their effect here.
  private boolean isAllowedByRoles(Permit permit) {
    if (caller.roles().isEmpty() || caller.grants().isAll()) return false;
    List<Operation> operations =
        Stream.of(Operation.values())
            .filter(each -> each != Operation.WATCH_CHANGES && each.permits().contains(permit))
            // A restart needs a second permit, so this permit alone does not cover it.
            .filter(each -> each != Operation.RESTART_INSTANCES)
            .toList();
    List<Operation> held =
        operations.stream().filter(each -> each.clearance().isHeldBy(caller)).toList();
    String roles = "With the role " + words(caller.roles().stream().sorted(), " and ");
    if (caller.may(Role.ADMINISTER)
        || permit.resourceType() == ResourceType.COMPONENT
        || (!held.isEmpty() && held.size() == operations.size())) {
      notes.add(roles + " this is allowed on every resource, without an authorization.");
      return true;
    }
    if (!held.isEmpty())
      notes.add(
          "%s some of these operations are allowed on every resource: %s."
              .formatted(roles, words(held.stream(), ", ")));
    return false;
  }

  private String missing(Permit permit, String id) {
    boolean isOnAll = permit.countsOnAllOnly() || id.equals(Reach.WILDCARD);
    String where = isOnAll ? " for *" : id.isEmpty() ? "" : " for '%s' or *".formatted(id);
    Owner self = memberships.self();
    return "No authorization grants %s%s to the %s '%s', directly or through a membership."
        .formatted(permit, where, words(Stream.of(self.type()), ""), self.id());
  }

  private @Nullable List<String> tenants() {
    if (caller.tenants().isEmpty()) return null;
    return caller.tenants().equals(Caller.NO_TENANTS) ? List.of() : caller.tenants();
  }

  private static String words(Stream<? extends Enum<?>> constants, String between) {
    return constants
        .map(each -> each.name().toLowerCase(Locale.ROOT).replace('_', ' '))
        .collect(joining(between));
  }
}
