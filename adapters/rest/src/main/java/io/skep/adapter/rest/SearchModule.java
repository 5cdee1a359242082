package io.skep.adapter.rest;

import dagger.Binds;
import dagger.Module;
import dagger.multibindings.IntoSet;
import io.skep.adapter.rest.batch.BatchRoutes;
import io.skep.adapter.rest.batch.DeletionRoutes;
import io.skep.adapter.rest.batch.IncidentBatchRoutes;
import io.skep.adapter.rest.definition.DefinitionRoutes;
import io.skep.adapter.rest.definition.WebhookRoutes;
import io.skep.adapter.rest.draft.DraftRoutes;
import io.skep.adapter.rest.draft.DraftRunRoutes;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.identity.AuthorizationRoutes;
import io.skep.adapter.rest.identity.ExplanationRoutes;
import io.skep.adapter.rest.identity.IdentityRoutes;
import io.skep.adapter.rest.instance.InstanceDetailRoutes;
import io.skep.adapter.rest.instance.InstanceExplanationRoutes;
import io.skep.adapter.rest.instance.InstanceScenarioRoutes;
import io.skep.adapter.rest.instance.MessageDiagnosisRoutes;
import io.skep.adapter.rest.instance.PendingStepRoutes;
import io.skep.adapter.rest.instance.ReplayRoutes;
import io.skep.adapter.rest.instance.RestartRoutes;
import io.skep.adapter.rest.instance.TraceRoutes;
import io.skep.adapter.rest.instance.WaitReasonRoutes;
import io.skep.adapter.rest.privacy.PersonalDataRoutes;
import io.skep.adapter.rest.search.ChangeRoutes;
import io.skep.adapter.rest.search.ClusterVariableReads;
import io.skep.adapter.rest.search.SearchRoutes;
import io.skep.adapter.rest.search.VariableNameRoutes;
import io.skep.adapter.rest.search.WorkerRoutes;
import io.skep.adapter.rest.statistics.ComparisonRoutes;
import io.skep.adapter.rest.statistics.ElementCounts;
import io.skep.adapter.rest.statistics.InstanceCounts;
import io.skep.adapter.rest.statistics.JobCounts;
import io.skep.adapter.rest.statistics.LateCounts;
import io.skep.adapter.rest.statistics.TimeCounts;
import io.skep.adapter.rest.statistics.UsageCounts;
import io.skep.adapter.rest.task.StartableProcessRoutes;
import io.skep.adapter.rest.task.TaskRoutes;
import io.skep.adapter.rest.task.TaskSearchRoutes;

/// Provides the routes that read the history.
@Module
public interface SearchModule {
  @Binds
  @IntoSet
  RouteTable.Source personalData(PersonalDataRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source restarts(RestartRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source searches(SearchRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source definitions(DefinitionRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source instances(InstanceDetailRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source traces(TraceRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source tasks(TaskRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source taskSearches(TaskSearchRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source startableProcesses(StartableProcessRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source changes(ChangeRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source batches(BatchRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source incidentBatches(IncidentBatchRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source elementCounts(ElementCounts routes);

  @Binds
  @IntoSet
  RouteTable.Source instanceCounts(InstanceCounts routes);

  @Binds
  @IntoSet
  RouteTable.Source lateCounts(LateCounts routes);

  @Binds
  @IntoSet
  RouteTable.Source clusterVariables(ClusterVariableReads reads);

  @Binds
  @IntoSet
  RouteTable.Source deletions(DeletionRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source jobCounts(JobCounts routes);

  @Binds
  @IntoSet
  RouteTable.Source workers(WorkerRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source webhooks(WebhookRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source messageDiagnoses(MessageDiagnosisRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source waitReasons(WaitReasonRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source pendingSteps(PendingStepRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source instanceExplanations(InstanceExplanationRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source instanceScenarios(InstanceScenarioRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source replays(ReplayRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source drafts(DraftRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source draftRuns(DraftRunRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source usageCounts(UsageCounts routes);

  @Binds
  @IntoSet
  RouteTable.Source timeCounts(TimeCounts routes);

  @Binds
  @IntoSet
  RouteTable.Source comparisons(ComparisonRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source identity(IdentityRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source authorizations(AuthorizationRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source explanations(ExplanationRoutes routes);

  @Binds
  @IntoSet
  RouteTable.Source variableNames(VariableNameRoutes routes);
}
