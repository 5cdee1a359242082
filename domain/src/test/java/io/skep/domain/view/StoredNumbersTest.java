package io.skep.domain.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.skep.domain.view.field.ChoiceField;
import io.skep.domain.view.field.Field;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StoredNumbersTest {
  /// Users' history files hold these numbers. Add to the end of a line; never change what is there.
  private static final String STORED =
      """
      ActorType: 0=USER 1=CLIENT 2=ANONYMOUS 3=UNKNOWN;
      ApiJobKind: 0=BPMN_ELEMENT 1=EXECUTION_LISTENER 2=TASK_LISTENER 3=AD_HOC_SUB_PROCESS;
      AuditCategory: 0=DEPLOYED_RESOURCES 1=USER_TASKS 2=ADMIN;
      AuditEntityType: 0=PROCESS_INSTANCE 1=VARIABLE 2=INCIDENT 3=JOB 4=RESOURCE 5=DECISION 6=BATCH
        7=USER_TASK 8=USER 9=CLIENT 10=GROUP 11=ROLE 12=TENANT 13=MAPPING_RULE 14=AUTHORIZATION;
      AuditFailureReason: 0=INVALID_STATE 1=FORBIDDEN 2=UNAUTHENTICATED;
      AuditOperationType: 0=CREATE 1=UPDATE 2=DELETE 3=ASSIGN 4=UNASSIGN 5=COMPLETE 6=CANCEL
        7=MODIFY 8=MIGRATE 9=RESOLVE 10=SUSPEND 11=RESUME 12=EVALUATE 13=UNKNOWN;
      AuditResult: 0=SUCCESS 1=FAIL;
      AuditVolume: 0=CHANGES 1=STARTS 2=FAILURES;
      BatchOperationItemState: 0=ACTIVE 1=COMPLETED 2=SKIPPED 3=CANCELED 4=FAILED;
      BatchOperationState: 0=CREATED 1=ACTIVE 2=SUSPENDED 3=COMPLETED 4=PARTIALLY_COMPLETED
        5=CANCELED 6=FAILED;
      BatchOperationType: 0=CANCEL_PROCESS_INSTANCE 1=RESOLVE_INCIDENT
        2=MIGRATE_PROCESS_INSTANCE 3=MODIFY_PROCESS_INSTANCE 4=DELETE_PROCESS_INSTANCE
        5=DELETE_PROCESS_DEFINITION 6=DELETE_DECISION_INSTANCE 7=DELETE_DECISION_DEFINITION
        8=ADD_VARIABLE 9=UPDATE_VARIABLE 10=SUSPEND_PROCESS_INSTANCE
        11=RESUME_PROCESS_INSTANCE 12=UPDATE_JOB 13=RESCHEDULE_TIMER 14=TRIGGER_TIMER;
      BpmnElementType: 0=PROCESS 1=SUB_PROCESS 2=EVENT_SUB_PROCESS 3=AD_HOC_SUB_PROCESS
        4=AD_HOC_SUB_PROCESS_INNER_INSTANCE 5=START_EVENT 6=INTERMEDIATE_CATCH_EVENT
        7=INTERMEDIATE_THROW_EVENT 8=BOUNDARY_EVENT 9=END_EVENT 10=SERVICE_TASK
        11=RECEIVE_TASK 12=USER_TASK 13=MANUAL_TASK 14=TASK 15=EXCLUSIVE_GATEWAY
        16=INCLUSIVE_GATEWAY 17=PARALLEL_GATEWAY 18=EVENT_BASED_GATEWAY 19=SEQUENCE_FLOW
        20=MULTI_INSTANCE_BODY 21=CALL_ACTIVITY 22=BUSINESS_RULE_TASK 23=SCRIPT_TASK
        24=SEND_TASK 25=UNSPECIFIED 26=UNKNOWN;
      CauseType: 0=START 1=EVENT_START 2=RESTART 3=IMPORT 4=CALL
        5=JOB_COMPLETION 6=JOB_FAILURE 7=JOB_ERROR 8=JOB_TIMEOUT 9=JOB_BACKOFF_END
        10=JOB_UPDATE 11=JOB_ACTIVATION 12=TASK_COMPLETION 13=TASK_ASSIGNMENT 14=TASK_UPDATE
        15=MESSAGE 16=SIGNAL 17=TIMER 18=TIMER_CHANGE 19=CONDITION
        20=VARIABLES 21=AD_HOC_ACTIVATION 22=INCIDENT_RESOLUTION 23=MODIFICATION 24=MIGRATION
        25=CANCELLATION 26=SUSPENSION 27=RESUMPTION 28=BUSINESS_ID 29=RELATED_INSTANCE
        30=CONTINUATION 31=CATCH_UP 32=UNKNOWN;
      ClusterVariableKind: 0=JSON 1=SECRET_REFERENCE;
      ClusterVariableScope: 0=GLOBAL 1=TENANT;
      DecisionDefinitionType: 0=DECISION_TABLE 1=LITERAL_EXPRESSION;
      DecisionInstanceState: 0=EVALUATED 1=FAILED;
      DeployedFileKind: 0=PROCESS 1=DECISIONS 2=FORM 3=OTHER;
      ElementInstanceState: 0=ACTIVE 1=COMPLETED 2=TERMINATED;
      IncidentErrorType: 0=JOB_NO_RETRIES 1=IO_MAPPING_ERROR 2=CONDITION_ERROR
        3=EXTRACT_VALUE_ERROR 4=CALLED_ELEMENT_ERROR 5=CALLED_DECISION_ERROR
        6=DECISION_EVALUATION_ERROR 7=UNHANDLED_ERROR_EVENT 8=MESSAGE_SIZE_EXCEEDED
        9=FORM_NOT_FOUND 10=RESOURCE_NOT_FOUND 11=EXECUTION_LISTENER_NO_RETRIES
        12=TASK_LISTENER_NO_RETRIES 13=AD_HOC_SUB_PROCESS_NO_RETRIES 14=UNKNOWN
        15=UNSPECIFIED 16=SECRET_RESOLUTION_ERROR;
      IncidentState: 0=ACTIVE 1=PENDING 2=RESOLVED 3=MIGRATED 4=UNKNOWN;
      JobListenerEventType: 0=UNSPECIFIED 1=START 2=END 3=CREATING 4=ASSIGNING 5=UPDATING
        6=COMPLETING 7=CANCELING 8=BEFORE_ALL 9=CANCEL;
      JobState: 0=CREATED 1=COMPLETED 2=FAILED 3=ERROR_THROWN 4=TIMED_OUT 5=RETRIES_UPDATED
        6=CANCELED 7=MIGRATED;
      MessageState: 0=KEPT 1=CORRELATED 2=EXPIRED;
      MessageSubscriptionState: 0=CREATED 1=CORRELATED 2=DELETED 3=MIGRATED;
      MessageSubscriptionType: 0=PROCESS_EVENT 1=START_EVENT;
      NoteType: 0=PROCESS_INSTANCE 1=INCIDENT 2=USER_TASK 3=CANCELLATION;
      ProcessDefinitionState: 0=ACTIVE 1=DRAINING 2=DELETED;
      ProcessInstanceState: 0=ACTIVE 1=COMPLETED 2=TERMINATED 3=SUSPENDED;
      TaskImplementation: 0=USER_TASK 1=JOB;
      TimerType: 0=CATCH_EVENT 1=BOUNDARY_EVENT 2=EVENT_SUB_PROCESS 3=START_EVENT;
      UserTaskState: 0=CREATING 1=CREATED 2=ASSIGNING 3=UPDATING 4=COMPLETING 5=COMPLETED
        6=CANCELING 7=CANCELED 8=FAILED;
      WaitStateType: 0=JOB 1=USER_TASK 2=MESSAGE 3=TIMER 4=SIGNAL 5=CONDITION 6=AD_HOC_ACTIVATION
        7=BUFFERED_MESSAGES;
      """;

  @Test
  void shouldKeepTheNumberOfEveryChoice() {
    // when
    var declared = new TreeSet<String>();
    for (Entity entity : Entity.values())
      for (Field field : entity.fields())
        if (field instanceof ChoiceField<?> choice) declared.add(describe(choice));

    // then
    List<String> stored =
        Arrays.stream(STORED.strip().split(";", -1))
            .map(line -> line.strip().replaceAll("\\s+", " "))
            .filter(line -> !line.isEmpty())
            .toList();
    assertEquals(String.join("\n", stored), String.join("\n", declared));
  }

  private static String describe(ChoiceField<?> field) {
    List<String> names = field.choices();
    String type = field.typed(names.getFirst()).getDeclaringClass().getSimpleName();
    return IntStream.range(0, names.size())
        .mapToObj(at -> field.typed(names.get(at)).number() + "=" + names.get(at))
        .collect(Collectors.joining(" ", type + ": ", ""));
  }
}
