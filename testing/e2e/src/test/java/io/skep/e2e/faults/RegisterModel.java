package io.skep.e2e.faults;

import static io.skep.e2e.faults.Violation.Kind.NOT_LINEARIZABLE;
import static io.skep.e2e.faults.Violation.Kind.UNCAUSED_EFFECT;
import static java.util.Comparator.comparing;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Checks that each variable is a linearizable register.
///
/// Values are unique, so each read names its write, and no search is needed (Gibbons and Korach,
/// "Testing Shared Memories"). The calls with one value must be adjacent in any linearization. If
/// one of them ends before another begins, the register has that value for all the time between. A
/// history is linearizable if no read ends before its write begins, no two such periods overlap,
/// and each other value can take effect outside these periods.
final class RegisterModel {
  /// The value of a variable that does not exist yet.
  private static final String ABSENT = "";

  private final Map<String, Value> values = new LinkedHashMap<>();
  private final List<Violation> violations = new ArrayList<>();

  private record Register(long instanceKey, String variable) {}

  /// A write and the reads of its value.
  private static final class Value {
    final Call write;
    Call firstToEnd;
    Call lastToBegin;
    Instant firstEnd;

    Value(Call write) {
      this.write = write;
      firstToEnd = write;
      lastToBegin = write;
      // A write without an acknowledgement can take effect at any later time.
      firstEnd = write.isAcknowledged() ? write.ended() : Instant.MAX;
    }

    void add(Call read) {
      if (read.invoked().isAfter(lastBegin())) lastToBegin = read;
      if (read.ended().isBefore(firstEnd)) {
        firstToEnd = read;
        firstEnd = read.ended();
      }
    }

    Instant lastBegin() {
      return lastToBegin.invoked();
    }

    boolean hasPeriod() {
      return firstEnd.isBefore(lastBegin());
    }
  }

  private RegisterModel(Register register) {
    var initial = new Request.Write(register.instanceKey(), List.of(register.variable()), ABSENT);
    Instant acknowledged = Instant.MIN.plusNanos(1);
    values.put(
        ABSENT,
        new Value(new Call(0, Call.Api.GRPC, initial, Instant.MIN, acknowledged, Reply.DONE)));
  }

  static List<Violation> check(List<Call> calls) {
    var models = new LinkedHashMap<Register, RegisterModel>();
    for (Call call : calls) {
      if (!(call.request() instanceof Request.Write write)) continue;
      for (String variable : write.variables()) {
        var register = new Register(write.instanceKey(), variable);
        RegisterModel model = models.computeIfAbsent(register, RegisterModel::new);
        if (call.mayHaveRun()) model.values.put(write.value(), new Value(call));
      }
    }
    for (Call call : calls) {
      if (!(call.request() instanceof Request.Read(long instanceKey)
          && call.reply() instanceof Reply.Variables(var found))) continue;
      models.forEach(
          (register, model) -> {
            if (register.instanceKey() == instanceKey)
              model.read(call, found.getOrDefault(register.variable(), ABSENT));
          });
    }
    return models.values().stream().flatMap(model -> model.checkOrder().stream()).toList();
  }

  private void read(Call read, String found) {
    Value value = values.get(found);
    if (value == null) violations.add(Violation.of(UNCAUSED_EFFECT, found, read));
    else if (read.ended().isBefore(value.write.invoked()))
      violations.add(Violation.of(UNCAUSED_EFFECT, read, value.write));
    else value.add(read);
  }

  private List<Violation> checkOrder() {
    var periods = new TreeMap<Instant, Value>();
    for (Value value : values.values().stream().sorted(comparing(each -> each.firstEnd)).toList()) {
      if (!value.hasPeriod()) continue;
      var previous = periods.lastEntry();
      if (previous != null && value.firstEnd.isBefore(previous.getValue().lastBegin()))
        report(previous.getValue(), value);
      else periods.put(value.firstEnd, value);
    }
    for (Value value : values.values()) {
      if (value.hasPeriod()) continue;
      var around = periods.lowerEntry(value.lastBegin());
      if (around != null && value.firstEnd.isBefore(around.getValue().lastBegin()))
        report(around.getValue(), value);
    }
    return violations;
  }

  /// Lists the calls that show one value both before and after another one.
  private void report(Value outer, Value inner) {
    violations.add(
        new Violation(
            NOT_LINEARIZABLE,
            List.of(outer.firstToEnd, inner.lastToBegin, inner.firstToEnd, outer.lastToBegin)
                .stream()
                .distinct()
                .toList()));
  }
}
