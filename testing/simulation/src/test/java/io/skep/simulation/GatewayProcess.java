package io.skep.simulation;

import dagger.BindsInstance;
import dagger.Component;
import io.skep.gateway.GatewayUseCasesModule;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.admin.ClusterChanges;
import io.skep.port.out.BrokerClient;
import io.skep.port.out.Clock;
import io.skep.port.out.GatewayMetrics;
import io.skep.port.out.Membership;
import io.skep.port.out.NoMetrics;
import io.skep.port.out.OperatorLog;
import io.skep.port.out.Scheduler;
import io.skep.port.out.secret.SecretMetrics;
import io.skep.port.out.secret.SecretStore;
import jakarta.inject.Singleton;

/// A gateway from its start to its crash.
final class GatewayProcess {
  final int number;
  final Machine machine;
  final Member member;
  final SimulatedClient client;
  final CommandGateway commands;
  final JobActivation jobs;
  final JobStreaming streams;
  final ClusterChanges changes;

  @Singleton
  @Component(modules = GatewayUseCasesModule.class, dependencies = Ports.class)
  interface Gateway {
    CommandGateway commands();

    JobActivation jobs();

    JobStreaming streams();

    ClusterChanges changes();

    @Component.Factory
    interface Factory {
      Gateway create(Ports ports, @BindsInstance GatewaySettings settings);
    }
  }

  /// What it has in place of all adapters.
  record Ports(
      Clock clock,
      Scheduler scheduler,
      Membership membership,
      BrokerClient brokers,
      GatewayMetrics metrics,
      SecretStore secrets,
      SecretMetrics secretMetrics,
      OperatorLog log) {}

  /// Its clients are anonymous, so it has no audit entries to warn about.
  private static final class SilentLog implements OperatorLog {
    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
      throw new AssertionError("a gateway warns: " + message);
    }

    @Override
    public void error(String message, Throwable cause) {
      throw new AssertionError("a gateway complains: " + message, cause);
    }
  }

  GatewayProcess(
      int number, Machine machine, Member member, Membership membership, Surroundings cluster) {
    this.number = number;
    this.machine = machine;
    this.member = member;
    this.client = new SimulatedClient(machine, cluster);
    var ports =
        new Ports(
            machine,
            machine,
            membership,
            client,
            NoMetrics.create(),
            SecretStore.NONE,
            () -> {},
            new SilentLog());
    Gateway gateway = DaggerGatewayProcess_Gateway.factory().create(ports, Cluster.GATEWAY);
    commands = gateway.commands();
    jobs = gateway.jobs();
    streams = gateway.streams();
    changes = gateway.changes();
  }

  boolean isUp() {
    return machine.isUp();
  }
}
