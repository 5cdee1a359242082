package io.skep.camunda7.history;

import io.skep.camunda7.repository.Definitions;

/// The `HistoryService`.
public final class HistoryCalls {
  private final Definitions definitions;

  public HistoryCalls(Definitions definitions) {
    this.definitions = definitions;
  }

  public Object createHistoricProcessInstanceQuery() {
    return new PastInstanceSearch(definitions).proxy();
  }

  public Object createHistoricActivityInstanceQuery() {
    return new PastActivitySearch(definitions).proxy();
  }

  public Object createHistoricVariableInstanceQuery() {
    return new PastVariableSearch(definitions).proxy();
  }

  public Object createHistoricTaskInstanceQuery() {
    return new PastTaskSearch(definitions).proxy();
  }

  public Object createHistoricIncidentQuery() {
    return new PastIncidentSearch(definitions).proxy();
  }

  public Object createHistoricDecisionInstanceQuery() {
    return new PastDecisionSearch(definitions).proxy();
  }
}
