package io.skep.adapter.rest;

import dagger.Binds;
import dagger.Module;
import dagger.Provides;
import dagger.multibindings.IntoSet;
import dagger.multibindings.Multibinds;
import io.skep.adapter.rest.admin.BackupRoutes;
import io.skep.adapter.rest.admin.ExportingRoutes;
import io.skep.adapter.rest.camunda7.EngineRestRoutes;
import io.skep.adapter.rest.console.ConsoleRoutes;
import io.skep.adapter.rest.console.ManualRoutes;
import io.skep.adapter.rest.console.SavedViewRoutes;
import io.skep.adapter.rest.conversion.ConversionRoutes;
import io.skep.adapter.rest.definition.DecisionRoutes;
import io.skep.adapter.rest.definition.DeploymentRoutes;
import io.skep.adapter.rest.definition.ProcessUsageRoutes;
import io.skep.adapter.rest.document.DocumentRoutes;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.instance.ElementRoutes;
import io.skep.adapter.rest.instance.InstanceRoutes;
import io.skep.adapter.rest.instance.NoteRoutes;
import io.skep.adapter.rest.instance.TimerRoutes;
import io.skep.adapter.rest.instance.TransferRoutes;
import io.skep.adapter.rest.job.JobRoutes;
import io.skep.adapter.rest.job.JobTypeRoutes;
import io.skep.adapter.rest.mcp.McpRoutes;
import io.skep.adapter.rest.message.DeliveryRoutes;
import io.skep.adapter.rest.message.MessageRoutes;
import io.skep.adapter.rest.release.ReleaseRoutes;
import io.skep.adapter.rest.release.RolloutRoutes;
import io.skep.adapter.rest.session.SessionRoutes;
import io.skep.adapter.rest.setting.ClockRoutes;
import io.skep.adapter.rest.setting.ClusterVariableRoutes;
import io.skep.adapter.rest.setting.GlobalListenerRoutes;
import io.skep.adapter.rest.setting.SecretRoutes;
import io.skep.adapter.rest.task.UserTaskRoutes;
import io.skep.adapter.rest.v1.V1Routes;
import io.skep.http.Mount;
import jakarta.inject.Singleton;
import java.util.Set;

/// Provides the REST API. Needs [RestSettings], the process's event loops and the gateway's use
/// cases; offers [RestServer], whose constructor Dagger finds by itself.
///
/// Who adds calls writes a [RouteTable.Source] and puts it into the set below.
@Module(includes = SearchModule.class)
public interface RestModule {
  /// What other adapters serve on this port.
  @Multibinds
  Set<Mount> mounts();

  @Binds
  @IntoSet
  RouteTable.Source description(ApiDescription description);

  @Binds
  @IntoSet
  RouteTable.Source cluster(ClusterRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source clusterOverview(ClusterOverviewRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source backups(BackupRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source exporting(ExportingRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source console(ConsoleRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source manual(ManualRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source savedViews(SavedViewRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source notBuilt(MissingRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source deployments(DeploymentRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source rollouts(RolloutRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source releases(ReleaseRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source conversions(ConversionRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source globalListeners(GlobalListenerRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source instances(InstanceRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source notes(NoteRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source transfers(TransferRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source jobs(JobRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source jobTypes(JobTypeRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source processUsage(ProcessUsageRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source timers(TimerRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source messages(MessageRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source deliveries(DeliveryRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source elements(ElementRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source userTasks(UserTaskRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source decisions(DecisionRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source clock(ClockRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source clusterVariables(ClusterVariableRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source secrets(SecretRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source documents(DocumentRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source sessions(SessionRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source user(UserRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source history(HistoryRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source v1(V1Routes routes);

  @Binds
  @IntoSet
  RouteTable.Source engineRest(EngineRestRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source mcp(McpRoutes routes);

  @Provides
  @Singleton
  static RouteTable routes(Set<RouteTable.Source> sources) {
    var table = new RouteTable();
    sources.forEach(source -> source.addTo(table));
    return table;
  }
}
