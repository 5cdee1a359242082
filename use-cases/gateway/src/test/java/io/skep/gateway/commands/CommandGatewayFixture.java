package io.skep.gateway.commands;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.skep.domain.cluster.Routing;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.json.JsonObject;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.FakeBrokers;
import io.skep.port.out.FakeMembership;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Reason;
import io.skep.port.out.Reply.Refused;
import io.skep.port.out.SimulatedTime;
import java.util.ArrayList;
import java.util.List;

/// A gateway that sends commands, and brokers that answer when the test says so.
public final class CommandGatewayFixture {
  static final Command CANCEL = new CancelProcessInstance(Routing.key(2, 7));
  static final Command CREATE =
      new CreateProcessInstance("order", -1, 0, JsonObject.empty(), null, "<default>");
  static final Answer DONE = new Done(1);

  public final SimulatedTime time = new SimulatedTime();
  public final FakeBrokers brokers = new FakeBrokers();
  final List<Reply> replies = new ArrayList<>();

  /// Of the gateway made last.
  LeaderCallsUseCase leaders;

  public CommandGateway gateway(FakeMembership membership) {
    leaders = new LeaderCallsUseCase(brokers, membership, time);
    return new CommandGatewayUseCase(
        leaders,
        membership,
        new TopologyWatch(membership, time),
        time,
        GatewaySettings.defaults(),
        _ -> {});
  }

  /// A gateway for tests that have their own brokers and time.
  public static CommandGateway gateway(
      BrokerClient brokers,
      FakeMembership membership,
      SimulatedTime time,
      GatewaySettings settings) {
    var watch = new TopologyWatch(membership, time);
    var leaders = new LeaderCallsUseCase(brokers, membership, time);
    return new CommandGatewayUseCase(leaders, membership, watch, time, settings, _ -> {});
  }

  /// Reaches all partitions by way of the gateway made last.
  public PartitionBroadcast broadcast(FakeMembership membership, TopologyWatch watch) {
    return new PartitionBroadcast(leaders, membership, watch, time);
  }

  List<Reason> reasons() {
    return replies.stream().map(reply -> assertInstanceOf(Refused.class, reply).reason()).toList();
  }
}
