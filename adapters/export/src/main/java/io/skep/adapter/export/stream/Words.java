package io.skep.adapter.export.stream;

import java.util.List;

/// A dictionary of frequent field names and texts, which the record files store as one byte each.
///
/// The list is part of the stored format and never changes. Any other word is stored in full.
final class Words {
  /// The result of [#numberOf] for a word that is not in the dictionary.
  static final int NONE = -1;

  private static final String[] WORDS =
      """
      bpmnElementType bpmnEventType elementId elementType bpmnProcessId version
      processDefinitionKey processDefinitionVersion tenantId processInstanceKey flowScopeKey
      rootProcessInstanceKey parentProcessInstanceKey parentElementInstanceKey elementInstanceKey
      elementInstancePath processDefinitionPath callingElementPath tags businessId
      type worker retries deadline customHeaders jobKind jobListenerEventType jobKey jobKeys jobs
      timeout maxJobsToActivate tenantIds fetchVariables maxBytes variables name value scopeKey
      element flow targetElementId targetElementIndex dueDate repetitions correlationKey
      messageName messageKey messageId timeToLive interrupting subscriptionKey userTaskKey assignee
      candidateGroupsList candidateUsersList followUpDate formKey externalFormReference priority
      action changedAttributes creationTimestamp decisionKey decisionId decisionName
      decisionVersion decisionRequirementsKey decisionRequirementsId decisionOutput
      evaluatedDecisions errorType errorMessage errorCode variableScopeKey signalName
      PROCESS_INSTANCE PROCESS_INSTANCE_CREATION PROCESS_INSTANCE_RESULT PROCESS_EVENT JOB
      JOB_BATCH VARIABLE VARIABLE_DOCUMENT TIMER MESSAGE MESSAGE_SUBSCRIPTION
      PROCESS_MESSAGE_SUBSCRIPTION USER_TASK DECISION_EVALUATION INCIDENT SIGNAL
      ACTIVATE_ELEMENT COMPLETE_ELEMENT TERMINATE_ELEMENT ELEMENT_ACTIVATING ELEMENT_ACTIVATED
      ELEMENT_COMPLETING ELEMENT_COMPLETED ELEMENT_TERMINATING ELEMENT_TERMINATED
      SEQUENCE_FLOW_TAKEN CREATE CREATING CREATED ACTIVATE ACTIVATED COMPLETE COMPLETING COMPLETED
      UPDATED CANCELED TRIGGER TRIGGERING TRIGGERED PUBLISH PUBLISHED CORRELATE CORRELATING
      CORRELATED DELETE DELETED EXPIRED EVALUATED FAIL FAILED
      PROCESS SUB_PROCESS START_EVENT END_EVENT INTERMEDIATE_CATCH_EVENT INTERMEDIATE_THROW_EVENT
      BOUNDARY_EVENT SERVICE_TASK RECEIVE_TASK SEND_TASK SCRIPT_TASK BUSINESS_RULE_TASK
      EXCLUSIVE_GATEWAY PARALLEL_GATEWAY INCLUSIVE_GATEWAY EVENT_BASED_GATEWAY SEQUENCE_FLOW
      MULTI_INSTANCE_BODY CALL_ACTIVITY BPMN_ELEMENT UNSPECIFIED NONE <default>
      """
          .strip()
          .split("\\s+");

  private static final int LONGEST = 28;

  /// A hash table with linear probing. Each slot has a word's number plus 1, or 0 if it is empty.
  private static final short[] PLACES = new short[2048];

  static {
    for (int number = 0; number < WORDS.length; number++) {
      // The mappers' literals are then found by identity.
      WORDS[number] = WORDS[number].intern();
      int place = home(WORDS[number]);
      while (PLACES[place] != 0) place = next(place);
      PLACES[place] = (short) (number + 1);
    }
  }

  private Words() {}

  /// Returns all words in the order of their numbers, from 0.
  static List<String> all() {
    return List.of(WORDS);
  }

  static String of(int number) {
    return WORDS[number];
  }

  /// The number of a word, or [#NONE].
  static int numberOf(String word) {
    if (word.length() > LONGEST) return NONE;
    for (int place = home(word); PLACES[place] != 0; place = next(place))
      if (word.equals(WORDS[PLACES[place] - 1])) return PLACES[place] - 1;
    return NONE;
  }

  private static int home(String word) {
    int hash = word.hashCode();
    return (hash ^ hash >>> 11) & (PLACES.length - 1);
  }

  private static int next(int place) {
    return (place + 1) & (PLACES.length - 1);
  }
}
