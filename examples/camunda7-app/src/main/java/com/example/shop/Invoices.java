package com.example.shop;

import org.springframework.stereotype.Component;

@Component
public class Invoices {
  private final EventRepository events;

  Invoices(EventRepository events) {
    this.events = events;
  }

  /** Returns the ID of the invoice. */
  public Long send(String orderId, long amount) {
    return events.save(new OrderEvent(orderId, "INVOICED", "amount " + amount)).getId();
  }
}
