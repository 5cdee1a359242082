package io.skep.camunda7;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.camunda7.api.EngineApi;
import io.skep.camunda7.api.Vendor;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FurtherCallsTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          history.HistoricProcessInstance,history.PastInstance
          history.HistoricProcessInstanceQuery,history.PastInstanceSearch
          history.HistoricActivityInstance,history.PastActivity
          history.HistoricActivityInstanceQuery,history.PastActivitySearch
          history.HistoricVariableInstance,history.PastVariable
          history.HistoricVariableInstanceQuery,history.PastVariableSearch
          history.HistoricTaskInstance,history.PastTask
          history.HistoricTaskInstanceQuery,history.PastTaskSearch
          history.HistoricIncident,history.PastIncident
          history.HistoricIncidentQuery,history.PastIncidentSearch
          history.HistoricDecisionInstance,history.PastDecision
          history.HistoricDecisionInstanceQuery,history.PastDecisionSearch
          HistoryService,history.HistoryCalls
          RepositoryService,repository.RepositoryCalls
          repository.ProcessDefinitionQuery,repository.ProcessVersionSearch
          repository.DecisionDefinitionQuery,repository.DecisionVersionSearch
          repository.DeploymentQuery,repository.DeploymentSearch
          repository.DeploymentBuilder,repository.NewDeployment
          FormService,form.FormCalls
          IdentityService,identity.IdentityCalls
          identity.UserQuery,identity.UserSearch
          identity.GroupQuery,identity.GroupSearch
          DecisionService,decision.DecisionCalls
          ExternalTaskService,externaltask.ExternalTaskCalls
          externaltask.ExternalTaskQuery,externaltask.ExternalJobSearch
          externaltask.ExternalTaskQueryTopicBuilder,externaltask.Fetch
          repository.ProcessDefinition,repository.ProcessVersion
          repository.DecisionDefinition,repository.DecisionVersion
          externaltask.ExternalTask,externaltask.ExternalJob
          externaltask.LockedExternalTask,externaltask.ExternalJob
          ManagementService,management.ManagementCalls
          runtime.JobQuery,management.JobSearch
          runtime.Job,management.PendingJob
          form.TaskFormData,form.Form
          form.StartFormData,form.Form
          """)
  void shouldImplementEveryListedCall(String type, String implementation)
      throws ClassNotFoundException {
    Class<?> own = Class.forName("io.skep.camunda7." + implementation);
    for (Vendor vendor : List.of(Vendor.CAMUNDA, Vendor.OPERATON)) {
      var api = new EngineApi(vendor, getClass().getClassLoader());

      assertEquals(List.of(), api.missingCalls("engine." + type, own));
    }
  }
}
