package io.skep.camunda7.table;

import java.util.function.Function;

/// A row of the table.
///
/// @param calls returns what the sides must agree on; throws only to give advice
/// @param starterAdvice a part of the exception that the starter throws instead, or null
/// @param restAdvice the same for `/engine-rest`
record Case(
    String name,
    Function<Run, Object> calls,
    boolean usesRest,
    String starterAdvice,
    String restAdvice) {
  Case(String name, Function<Run, Object> calls) {
    this(name, calls, true, null, null);
  }

  Case onlyInJava() {
    return new Case(name, calls, false, starterAdvice, null);
  }

  Case refused(String advice) {
    return new Case(name, calls, usesRest, advice, advice);
  }

  Case refusedByRest(String advice) {
    return new Case(name, calls, usesRest, starterAdvice, advice);
  }
}
