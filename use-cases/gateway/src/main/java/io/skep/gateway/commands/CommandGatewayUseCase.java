package io.skep.gateway.commands;

import io.skep.domain.cluster.Destination;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.domain.engine.admin.envelope.CommandContext;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.admin.idempotency.IdempotencyCommand;
import io.skep.domain.engine.admin.idempotency.KeyedRequest;
import io.skep.domain.engine.kernel.permission.Permissions;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.signal.SignalCommand.ListSignalTakers;
import io.skep.domain.limit.Footprint;
import io.skep.domain.protocol.PartitionRequest;
import io.skep.gateway.audit.ForbiddenCommands;
import io.skep.policy.heap.CommandRoom;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.out.Clock;
import io.skep.port.out.Membership;
import io.skep.port.out.Reply;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

@Singleton
final class CommandGatewayUseCase implements CommandGateway {

  private final LeaderCallsUseCase leaders;
  private final Membership membership;
  private final TopologyWatch watch;
  private final Clock clock;
  private final GatewaySettings settings;
  private final CommandRoom room;
  private final ForbiddenCommands refusals;
  private final BusinessIdHomes homes;
  private final CommandNumbering numbering;
  private final Runnable noteRedirection;
  private final IdempotentDelivery keys;
  private final RecentResources recent = new RecentResources();

  /// Shared by all clients of this gateway, so that their instances spread evenly together.
  private final RoundRobin turns;

  @Inject
  CommandGatewayUseCase(
      LeaderCallsUseCase leaders,
      Membership membership,
      TopologyWatch watch,
      Clock clock,
      GatewaySettings settings,
      ForbiddenCommands refusals) {
    this.refusals = refusals;
    this.leaders = leaders;
    this.membership = membership;
    this.watch = watch;
    this.clock = clock;
    homes = new BusinessIdHomes(clock);
    numbering = new CommandNumbering();
    noteRedirection = homes::noteRedirection;
    this.settings = settings;
    turns = new RoundRobin(clock);
    keys =
        new IdempotentDelivery(
            this::deliver, membership, watch, clock, settings.keyRetention().toMillis());
    room = new CommandRoom(settings.heapBytes(), settings.commandSize());
  }

  @Override
  public CommandRoom room() {
    return room;
  }

  /// Parsing hundreds of models takes longer than any other command.
  private long defaultTimeoutMs(PartitionRequest request) {
    long ms = settings.requestTimeout().toMillis();
    if (!(request instanceof Command command && command.itself() instanceof DeployResources deploy))
      return ms;
    long bytes = deploy.resources().stream().mapToLong(file -> file.content().length).sum();
    return ms * (1 + (bytes >> 20));
  }

  @Override
  public void send(
      PartitionRequest request, long timeoutMs, long patienceMs, Reply.Listener listener) {
    CommandContext context =
        request instanceof Command sent ? CommandContext.of(sent) : CommandContext.NONE;
    KeyedRequest key = context.key();
    PartitionRequest command = key == null ? request : Envelopes.withoutKey((Command) request);
    long wantedMs = timeoutMs > 0 ? timeoutMs : defaultTimeoutMs(command);
    long ms = Math.min(wantedMs, patienceMs);
    long footprint = command instanceof Command toRun ? Footprint.of(toRun) : 0;
    Reply tooLarge = settings.commandSize().refusal(footprint);
    if (tooLarge != null) {
      listener.onReply(tooLarge);
      return;
    }
    Reply.Listener admitted = room.admit(footprint, notingRefusals(command, context, listener));
    if (admitted == null) return;
    Permissions permissions = context.permissions();
    if (permissions != null && PermittedDelivery.isNeeded((Command) command, permissions))
      deliverInSteps((Command) command, permissions, key, ms, admitted);
    else route(command, key, ms, admitted);
  }

  private void route(
      PartitionRequest command, @Nullable KeyedRequest key, long ms, Reply.Listener listener) {
    if (key != null) keys.deliver((Command) withAuditedSubjects(command), key, ms, listener);
    else if (command instanceof IdempotencyCommand step) keys.deliver(step, ms, listener);
    else deliver(command, choice(command), ms, listener);
  }

  private PartitionChoice choice(PartitionRequest command) {
    return switch (command.destination()) {
      case Destination.Fixed(int partitionId) -> new PartitionChoice.Only(partitionId);
      case Destination.OfCorrelationKey(String key) -> new PartitionChoice.OfCorrelationKey(key);
      case Destination.OfHash(String text) -> new PartitionChoice.OfHash(text);
      case Destination.Any _ -> {
        PartitionChoice home = homes.choiceFor(command);
        yield home != null ? home : turns.next(membership.topology());
      }
    };
  }

  private void deliverInSteps(
      Command command,
      Permissions permissions,
      @Nullable KeyedRequest key,
      long ms,
      Reply.Listener listener) {
    long startNanos = clock.nanoTime();
    BiConsumer<Command, Reply.Listener> send =
        (step, its) -> {
          long leftMs = ms - (clock.nanoTime() - startNanos) / 1_000_000;
          // The questions that come before a signal are no part of the request.
          route(step, step instanceof ListSignalTakers ? null : key, Math.max(1, leftMs), its);
        };
    new PermittedDelivery(command, permissions, recent, send, listener)
        .begin(() -> membership.topology().partitionCount());
  }

  private void deliver(
      PartitionRequest command, PartitionChoice choice, long ms, Reply.Listener listener) {
    Reply.Listener observed = choice.observe(listener);
    new CommandDelivery(
            leaders, membership, watch, clock, withAuditedSubjects(command), choice, ms, observed)
        .telling(noteRedirection)
        .numberedBy(numbering)
        .attempt();
  }

  private Reply.Listener notingRefusals(
      PartitionRequest command, CommandContext context, Reply.Listener listener) {
    if (context.audited() == 0 || context.permissions() == null) return listener;
    return reply -> {
      listener.onReply(reply);
      if (reply instanceof Reply.Answered(Rejection rejection)
          && rejection.reason() == Rejection.Reason.FORBIDDEN)
        refusals.forbidden((Command) command);
    };
  }

  /// Says with a name what the audit log keeps of the command.
  private PartitionRequest withAuditedSubjects(PartitionRequest request) {
    if (!(request instanceof Command command) || !Envelopes.isNamed(command)) return request;

    CommandContext context = CommandContext.of(command);

    int kept = settings.audit().of(context.isClient());
    return Envelopes.auditedOnly(command, kept == 0 ? 0 : kept | CommandContext.BY_HAND);
  }

  @Override
  public boolean takesTraces() {
    return settings.takesTraces();
  }

  @Override
  public void giveUp() {
    leaders.giveUpAll();
    watch.wakeAll();
  }
}
