package io.skep.domain.engine;

import static java.util.Objects.requireNonNull;

import io.skep.domain.access.Permit;
import io.skep.domain.access.Reach;
import io.skep.domain.engine.kernel.audit.Act;
import io.skep.domain.engine.kernel.audit.Subject;
import io.skep.domain.engine.kernel.audit.Verb;
import io.skep.domain.engine.kernel.permission.Need;
import io.skep.domain.engine.kernel.permission.PermissionGate;
import io.skep.domain.engine.process.audit.Context;
import io.skep.domain.engine.process.element.ElementPermissions;
import io.skep.domain.engine.process.element.PartKind;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// What a client's command means for permissions, the audit log, suspended instances and size
/// limits. [CommandKind#to] and [CommandKind#toKey] return the first of four stages, and only the
/// last stage returns the kind, so a command that omits a rule does not compile.
///
/// Stage methods that refer to "the key" use the one given to [CommandKind#toKey].
public final class CommandRules<C extends Command> {
  /// The rules of steps, envelopes and commands between members.
  static final CommandRules<Command> NONE = new CommandRules<>(null, null);

  private final @Nullable ToLongFunction<C> key;
  private final @Nullable Function<CommandRules<C>, CommandKind> toKind;

  // Set by the stages, before the kind exists.
  private Function<C, @Nullable Need> named = _ -> null;
  private Function<C, List<Permit>> permits = _ -> List.of();
  private @Nullable BiConsumer<PermissionGate, C> check;
  private BiFunction<C, State, @Nullable Act> done = (_, _) -> null;
  private Function<C, @Nullable Act> tried = _ -> null;
  private BiFunction<C, State, @Nullable Context> context = (_, _) -> null;
  private ToLongBiFunction<C, Turn> activeElement = (_, _) -> 0;
  private ToLongFunction<C> heapBytes = _ -> 0;
  private BiPredicate<C, Turn> sizeLimit = (_, _) -> false;
  private Command.Adds adds = Command.Adds.NOTHING;
  private BiFunction<C, VariableFilter, Command> filtered = (command, _) -> command;

  private CommandRules(
      @Nullable ToLongFunction<C> key, @Nullable Function<CommandRules<C>, CommandKind> toKind) {
    this.key = key;
    this.toKind = toKind;
  }

  static <C extends Command> CommandRules<C>.PermissionStage declare(
      @Nullable ToLongFunction<C> key, Function<CommandRules<C>, CommandKind> toKind) {
    return new CommandRules<>(key, toKind).new PermissionStage();
  }

  /// The permission on a resource that the command names; `null` if it names none.
  public @Nullable Need named(C command) {
    return named.apply(command);
  }

  /// The permissions that it may need on resources that only the engine can find.
  public List<Permit> permits(C command) {
    return permits.apply(command);
  }

  /// Finds those resources and checks them; `null` if there are none to find.
  public @Nullable BiConsumer<PermissionGate, C> check() {
    return check;
  }

  /// Its audit entry, given the state before it runs; `null` if it gets none.
  public @Nullable Act done(C command, State state) {
    return done.apply(command, state);
  }

  /// Its audit entry if a permission is missing; `null` for a generic one.
  public @Nullable Act tried(C command) {
    return tried.apply(command);
  }

  /// What its audit entry belongs to; `null` if that follows from the entry's key.
  public @Nullable Context context(C command, State state) {
    return context.apply(command, state);
  }

  /// The key of an element instance whose process instance must not be suspended; 0 for none.
  public long activeElement(C command, Turn turn) {
    return activeElement.applyAsLong(command, turn);
  }

  /// An estimate of the heap that it takes until it is answered, in bytes.
  public long heapBytes(C command) {
    return heapBytes.applyAsLong(command);
  }

  /// What it adds to its partition.
  public Command.Adds adds() {
    return adds;
  }

  Command filtered(C command, VariableFilter filter) {
    return filtered.apply(command, filter);
  }

  /// Rejects the command if its variables do not fit into their instance, and returns whether.
  boolean refusesForSize(C command, Turn turn) {
    return sizeLimit.test(command, turn);
  }

  private ToLongFunction<C> key() {
    return requireNonNull(key, "Expected a kind that begins with toKey, but it has no key");
  }

  /// First rule: the permission that the sender needs.
  public final class PermissionStage {
    /// No permission allows it: a use case checks a role, or gateways send it in their own name.
    public AuditStage roleOnly() {
      return new AuditStage();
    }

    /// A permission on the resource that the command names.
    public AuditStage permission(Permit permit, Function<C, String> resourceId) {
      named = command -> new Need(permit, resourceId.apply(command));
      return new AuditStage();
    }

    /// Permissions on resources that `finder` looks up in the state.
    public AuditStage permission(List<Permit> possible, BiConsumer<PermissionGate, C> finder) {
      return permissionFrom(_ -> possible, finder);
    }

    /// As above, if the possible permissions depend on the command.
    public AuditStage permissionFrom(
        Function<C, List<Permit>> possible, @Nullable BiConsumer<PermissionGate, C> finder) {
      permits = possible;
      check = finder;
      return new AuditStage();
    }

    /// A permission on all resources of a type.
    public AuditStage permissionOnAll(Permit permit) {
      return permission(permit, _ -> Reach.WILDCARD);
    }

    /// As above, and whatever `finder` requires in addition.
    public AuditStage permissionOnAll(Permit permit, BiConsumer<PermissionGate, C> finder) {
      check = finder;
      return permissionOnAll(permit);
    }

    /// A permission on the process of the element instance that has the key.
    public AuditStage permissionOnInstance(Permit permit) {
      ToLongFunction<C> of = key();
      return permission(
          List.of(permit),
          (gate, c) -> ElementPermissions.checkElement(gate, permit, of.applyAsLong(c)));
    }

    /// A permission on the process of the job, incident or other part that has the key.
    public AuditStage permissionOnPart(Permit permit, PartKind kind) {
      ToLongFunction<C> of = key();
      return permission(
          List.of(permit),
          (gate, c) -> ElementPermissions.checkPart(gate, permit, kind, of.applyAsLong(c)));
    }

    /// A permission on the resource with the id or, if that is empty, on what `finder` looks up.
    public AuditStage permissionByIdOrKey(
        Permit permit, Function<C, String> id, BiConsumer<PermissionGate, C> finder) {
      named = c -> id.apply(c).isEmpty() ? null : new Need(permit, id.apply(c));
      return permission(
          List.of(permit),
          (gate, c) -> {
            if (id.apply(c).isEmpty()) finder.accept(gate, c);
          });
    }
  }

  /// Second rule: the entry in the audit log.
  public final class AuditStage {
    /// No entry, except a generic one if a permission is missing.
    public SuspensionStage notAudited() {
      return new SuspensionStage();
    }

    /// An entry only if a permission is missing.
    public SuspensionStage auditedIfForbidden(Function<C, Act> act) {
      return auditedFromState((_, _) -> null, act);
    }

    /// An entry about what has the key.
    public SuspensionStage audited(Subject subject, Verb verb) {
      ToLongFunction<C> of = key();
      return audited(command -> Act.on(subject, verb, of.applyAsLong(command)));
    }

    /// The entry that `act` returns, none if that is `null`.
    public SuspensionStage audited(Function<C, @Nullable Act> act) {
      return auditedFromState((command, _) -> act.apply(command), act);
    }

    /// An entry about something without a key, with the tenant and process that it belongs to.
    public SuspensionStage audited(Function<C, Act> act, Function<C, Context> owner) {
      context = (command, _) -> owner.apply(command);
      return audited(act);
    }

    /// An entry that depends on the state. A gateway has no state, and uses `ifForbidden`.
    public SuspensionStage auditedFromState(
        BiFunction<C, State, @Nullable Act> act, Function<C, @Nullable Act> ifForbidden) {
      done = act;
      tried = ifForbidden;
      return new SuspensionStage();
    }

    /// As above, with what the entry belongs to.
    public SuspensionStage auditedFromState(
        BiFunction<C, State, @Nullable Act> act,
        Function<C, @Nullable Act> ifForbidden,
        BiFunction<C, State, @Nullable Context> owner) {
      context = owner;
      return auditedFromState(act, ifForbidden);
    }
  }

  /// Third rule: what happens if the process instance is suspended.
  public final class SuspensionStage {
    /// It is accepted, or is not about one process instance.
    public SizeStage runsWhileSuspended() {
      return new SizeStage();
    }

    /// It is rejected. The key is that of an element instance.
    public SizeStage refusedWhileSuspended() {
      ToLongFunction<C> of = key();
      return refusedWhileSuspended((command, _) -> of.applyAsLong(command));
    }

    /// It is rejected. The key is that of a job, an incident or another part.
    public SizeStage refusedWhileSuspended(PartKind kind) {
      ToLongFunction<C> of = key();
      return refusedWhileSuspended((c, turn) -> kind.holderOf(of.applyAsLong(c), turn.state()));
    }

    /// It is rejected if the element instance that `elementKey` returns is suspended; 0 for none.
    public SizeStage refusedWhileSuspended(ToLongBiFunction<C, Turn> elementKey) {
      activeElement = elementKey;
      return new SizeStage();
    }
  }

  /// Last rule: how much memory it takes.
  public final class SizeStage {
    /// It carries variables, and `copy` returns it with all of them filtered.
    public SizeStage variables(BiFunction<C, VariableFilter, Command> copy) {
      filtered = copy;
      return this;
    }

    /// Only the number of such commands is limited.
    public CommandKind sizeNotCounted() {
      return requireNonNull(toKind).apply(CommandRules.this);
    }

    /// It takes so many bytes of heap; see [io.skep.domain.limit.Footprint].
    public CommandKind size(Command.Adds added, ToLongFunction<C> bytes) {
      adds = added;
      heapBytes = bytes;
      return sizeNotCounted();
    }

    /// As above, and it adds variables to an existing instance.
    ///
    /// @param refuses rejects the command if they do not fit; see
    ///   [io.skep.domain.engine.process.element.limits.InstanceSizeLimit]
    public CommandKind size(ToLongFunction<C> bytes, BiPredicate<C, Turn> refuses) {
      sizeLimit = refuses;
      return size(Command.Adds.NOTHING, bytes);
    }
  }
}
