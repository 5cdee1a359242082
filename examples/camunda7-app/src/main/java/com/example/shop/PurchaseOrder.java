package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;

/** An order. Its ID is the business key of its process instance. */
@Entity
public class PurchaseOrder {
  @Id private String id;
  @Version private Long version;
  private long amount;
  private String processInstanceId;
  private boolean approved;
  private boolean paid;

  protected PurchaseOrder() {}

  PurchaseOrder(String id, long amount) {
    this.id = id;
    this.amount = amount;
  }

  public String getId() {
    return id;
  }

  public long getAmount() {
    return amount;
  }

  public String getProcessInstanceId() {
    return processInstanceId;
  }

  void setProcessInstanceId(String processInstanceId) {
    this.processInstanceId = processInstanceId;
  }

  public boolean isApproved() {
    return approved;
  }

  void approve() {
    approved = true;
  }

  public boolean isPaid() {
    return paid;
  }

  void pay() {
    paid = true;
  }
}
