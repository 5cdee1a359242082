package com.example.shop;

import java.util.ArrayList;
import java.util.List;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.springframework.stereotype.Component;

/** Works on the lines of an order in parallel loops, whose items must run one at a time. */
@Component
public class Warehouse {
  private final EventRepository events;

  Warehouse(EventRepository events) {
    this.events = events;
  }

  public void pick(DelegateExecution execution) {
    addLine(execution, "PICKED", "pickedLines", "pickedPieces");
  }

  public void pack(DelegateExecution execution) {
    addLine(execution, "PACKED", "packedLines", "packedPieces");
  }

  private void addLine(
      DelegateExecution execution, String event, String listVariable, String totalVariable) {
    int quantity = (Integer) execution.getVariable("quantity");
    var lines = new ArrayList<Object>((List<?>) execution.getVariable(listVariable));
    lines.add(quantity);
    int total = (Integer) execution.getVariable(totalVariable) + quantity;
    execution.setVariable(listVariable, lines);
    execution.setVariable(totalVariable, total);
    String detail = "quantity %d, total %d".formatted(quantity, total);
    events.save(new OrderEvent(execution.getProcessBusinessKey(), event, detail));
  }
}
