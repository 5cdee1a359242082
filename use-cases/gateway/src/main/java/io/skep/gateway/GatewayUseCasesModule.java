package io.skep.gateway;

import dagger.Module;
import io.skep.gateway.admin.AdminModule;
import io.skep.gateway.audit.AuditModule;
import io.skep.gateway.batch.BatchesModule;
import io.skep.gateway.commands.CommandsModule;
import io.skep.gateway.deployment.DeploymentModule;
import io.skep.gateway.instance.InstancesModule;
import io.skep.gateway.jobs.JobsModule;
import io.skep.gateway.privacy.PrivacyModule;
import io.skep.gateway.query.QueryModule;
import io.skep.gateway.rate.RatesModule;
import io.skep.gateway.secret.SecretUseCasesModule;
import io.skep.gateway.statistics.StatisticsModule;
import io.skep.gateway.task.TasksModule;
import io.skep.gateway.transfer.TransferModule;
import io.skep.gateway.workers.WorkersModule;
import io.skep.port.in.GatewaySettings;
import io.skep.port.in.admin.ProcessTestSettings;

/// Binds the inbound ports of a gateway. Needs [GatewaySettings], [ProcessTestSettings] and the
/// ports BrokerClient, Membership, Scheduler, Clock and GatewayMetrics.
@Module(
    includes = {
      CommandsModule.class,
      AuditModule.class,
      RatesModule.class,
      JobsModule.class,
      SecretUseCasesModule.class,
      WorkersModule.class,
      BatchesModule.class,
      DeploymentModule.class,
      TransferModule.class,
      QueryModule.class,
      TasksModule.class,
      StatisticsModule.class,
      PrivacyModule.class,
      InstancesModule.class,
      AdminModule.class
    })
public interface GatewayUseCasesModule {}
