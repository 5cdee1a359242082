package io.skep.load;

import java.util.Locale;

/// What people search for during the scenario `lasting`.
enum Search {
  /// The 50 newest open user tasks of a candidate group.
  TEAM_INBOX,
  /// The open user task of an order, by a variable of its process instance.
  TASK_OF_ORDER,
  /// The 50 newest active instances of the process.
  NEWEST_INSTANCES,
  /// The active instance of an order, by a variable.
  INSTANCE_OF_ORDER;

  String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// Its name in the list of failures.
  String call() {
    return "Search " + text();
  }

  String path() {
    return switch (this) {
      case TEAM_INBOX, TASK_OF_ORDER -> "/v2/user-tasks/search";
      case NEWEST_INSTANCES, INSTANCE_OF_ORDER -> "/v2/process-instances/search";
    };
  }

  String body(String processId, long order) {
    String variable = "[{\"name\":\"orderId\",\"value\":\"\\\"" + order + "\\\"\"}]";
    return switch (this) {
      case TEAM_INBOX ->
          """
          {"filter":{"state":"CREATED","candidateGroup":"%s"},\
          "sort":[{"field":"creationDate","order":"DESC"}],"page":{"limit":50}}\
          """
              .formatted(LastingOrder.teamOf(order));
      case TASK_OF_ORDER ->
          """
          {"filter":{"state":"CREATED","processInstanceVariables":%s}}\
          """
              .formatted(variable);
      case NEWEST_INSTANCES ->
          """
          {"filter":{"state":"ACTIVE","processDefinitionId":"%s"},\
          "sort":[{"field":"startDate","order":"DESC"}],"page":{"limit":50}}\
          """
              .formatted(processId);
      case INSTANCE_OF_ORDER ->
          """
          {"filter":{"state":"ACTIVE","processDefinitionId":"%s","variables":%s},"page":{"limit":50}}\
          """
              .formatted(processId, variable);
    };
  }
}
