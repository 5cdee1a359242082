package io.skep.load;

import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;

/// The variables of the scenario `realistic`: an order with a customer, five items and a trail of
/// events. Most values have the order's id in them, so that no two instances have the same.
final class Orders {
  static final int ITEMS = 5;
  static final int USUAL_BYTES = 11 * 1024;

  /// Ids are of the same length, and so are all orders.
  private static final long LEAST_ID = 100_000_000_000_000_000L;

  private static final String ID = "#".repeat(Long.toString(LEAST_ID).length());

  private static final String ORDER =
      """
      {"orderId":"%1$s","amount":%2$d,"currency":"EUR","channel":"web","express":false,\
      "customer":{"id":"customer-%1$s","name":"Ada Example","email":"ada@example.com","tier":"gold","since":"2019-04-01"},\
      "address":{"street":"12 Orchard Lane","city":"Exampleton","postcode":"12345","country":"NL"},\
      "items":[%3$s],"trail":[%4$s],"note":"%5$s"}\
      """;

  /// Another for each run, whose messages must not reach the instances of an earlier one.
  private final long firstId = ThreadLocalRandom.current().nextLong(LEAST_ID, 9 * LEAST_ID);

  /// One on each side of the decision's limit, cut where the id goes.
  private final String[][] forms;

  /// @param bytes of each order; it is never less than what the process needs
  Orders(int bytes) {
    forms = new String[][] {form(7, bytes).split(ID), form(700, bytes).split(ID)};
  }

  private static String form(int amount, int bytes) {
    var items = new StringJoiner(",");
    for (int i = 1; i <= ITEMS; i++) items.add(item(i));
    int room = bytes - ORDER.formatted(ID, amount, items, "", "").length();
    var trail = new StringJoiner(",");
    for (int i = 1; ; i++) {
      String event = event(i);
      if (trail.length() + 1 + event.length() > room) break;
      trail.add(event);
    }
    return ORDER.formatted(
        ID, amount, items, trail, "x".repeat(Math.max(0, room - trail.length())));
  }

  private static String item(int number) {
    return """
      {"line":"%s-%2$d","sku":"article-%2$d","name":"Jar of honey, 500 g","quantity":%2$d,"price":7.95}\
      """
        .formatted(ID, number);
  }

  private static String event(int number) {
    return """
      {"id":"%s-%2$d","at":"2025-01-01T12:00:00Z","by":"shop","kind":"basket-changed","step":%2$d,"seen":true}\
      """
        .formatted(ID, number);
  }

  /// That of the operation with this number, from 0.
  long id(long number) {
    return firstId + number;
  }

  String variables(long number) {
    return String.join(Long.toString(id(number)), forms[(int) (number & 1)]);
  }

  /// The id in a job's variables, or 0 if there is none.
  static long idIn(String variables) {
    try {
      return Long.parseLong(RestBodies.field(variables, "orderId"));
    } catch (NumberFormatException _) {
      return 0;
    }
  }
}
