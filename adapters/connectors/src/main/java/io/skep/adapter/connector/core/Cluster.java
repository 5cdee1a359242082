package io.skep.adapter.connector.core;

import io.skep.domain.access.Grants;
import io.skep.domain.access.caller.Caller;
import io.skep.domain.access.caller.Role;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.domain.search.QueryRejectedException;
import io.skep.port.in.Access;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.TenantScope;
import io.skep.port.in.rate.TenantRates;
import io.skep.port.out.Reply;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The cluster as connectors use it: as a client that may do everything, in one tenant at a time.
public final class Cluster {
  /// Under this name records, the audit log and the list of workers show what connectors do.
  public static final String NAME = "skep-connectors";

  private static final Caller CALLER =
      new Caller(NAME, Set.of(Role.ADMINISTER), List.of(), true, Grants.NONE);

  private final CommandGateway commands;
  private final Access access;

  public Cluster(CommandGateway commands, Access access) {
    this.commands = commands;
    this.access = access;
  }

  /// For searches in all tenants.
  public TenantScope everything() {
    return access.tenants(CALLER);
  }

  /// What belongs to one tenant.
  public TenantScope scopeOf(String tenantId) {
    TenantScope all = everything();
    TenantScope own =
        all.isMultiTenant() ? new TenantScope(true, List.of(tenantId)) : TenantScope.OFF;
    return own.guarding(all.guard());
  }

  /// Counts a request from outside against a tenant's rate limit.
  ///
  /// @throws io.skep.port.in.rate.RateLimitException if it has to be rejected
  public void countRequest(String tenantId) {
    access.rates().take(TenantRates.Allowance.REQUESTS, List.of(tenantId));
  }

  /// Sends a command that may touch one tenant only, in the connectors' name.
  ///
  /// @param timeoutMs 0 for the configured one
  /// @return completes on any thread, and never exceptionally
  public CompletableFuture<Reply> send(Command command, String tenantId, long timeoutMs) {
    return send(command, null, tenantId, timeoutMs);
  }

  /// The same with an idempotency key, unless that is `null`.
  public CompletableFuture<Reply> send(
      Command command, @Nullable KeyedRequest key, String tenantId, long timeoutMs) {
    Command restricted;
    try {
      restricted = scopeOf(tenantId).restrict(command);
    } catch (QueryRejectedException e) {
      return CompletableFuture.completedFuture(
          new Reply.Answered(new Rejection(e.reason(), e.getMessage())));
    }
    Command named = access.isOpen() ? restricted : CALLER.attribute(restricted);
    return sendUnnamed(key == null ? named : Envelopes.keyed(named, key), timeoutMs);
  }

  /// A command with the trace that two headers name, if this gateway takes traces.
  ///
  /// @param header gives a header's value by its name in lower case, `null` if there is none
  public Command traced(Command command, Function<String, @Nullable String> header) {
    if (!commands.takesTraces()) return command;
    return Envelopes.traced(
        command, header.apply(TraceContext.PARENT_HEADER), header.apply(TraceContext.STATE_HEADER));
  }

  /// Sends a request as it is: a worker's routine, which is nothing for the audit log.
  public CompletableFuture<Reply> sendUnnamed(PartitionRequest command, long timeoutMs) {
    var reply = new CompletableFuture<Reply>();
    commands.send(command, timeoutMs, reply::complete);
    return reply;
  }

  /// Waits for a reply.
  ///
  /// @throws StoppedException if the thread is interrupted
  public static Reply await(CompletableFuture<Reply> reply) {
    try {
      return reply.get();
    } catch (InterruptedException _) {
      throw StoppedException.ofInterrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException("Expected a reply, which never fails", e);
    }
  }

  /// Why a request did not have the answer that was wanted.
  public static String reasonOf(Reply reply) {
    return switch (reply) {
      case Reply.Refused refused -> refused.message();
      case Reply.Answered(Rejection rejection) -> rejection.message();
      case Reply.Answered(var other) -> "the answer is a " + other.getClass().getSimpleName();
    };
  }
}
