package io.skep.domain.engine;

import io.skep.domain.engine.process.element.event.definition.EventDefinition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/// A random process in which messages, timers, signals and jobs compete: at event-based gateways,
/// on boundaries and in event sub-processes.
///
/// Each message event has its own name, which is also the variable with its correlation key. Each
/// timer has its own offset within the minute, so no two events have the same time.
final class RacingModel {
  static final String PROCESS = "race";
  static final String CALLED = "called";
  static final List<String> JOB_TYPES = List.of("red", "green", "blue");

  /// The kind of all timers of a model.
  enum Timers {
    NONE,
    DATES,
    DURATIONS
  }

  final ModelBuilder model = ModelBuilder.process(PROCESS);
  final List<String> messages = new ArrayList<>();
  final List<String> signals = new ArrayList<>();
  final Timers timers;
  private final SplittableRandom random;
  private int lastNumber;

  RacingModel(SplittableRandom random) {
    this.random = random;
    timers = List.of(Timers.NONE, Timers.DATES, Timers.DATES, Timers.DURATIONS).get(draw(4));
    scope(2);
  }

  static ModelBuilder called() {
    return ModelBuilder.process(CALLED).start("called-start").task("called-task").type("red");
  }

  private void scope(int depth) {
    if (draw(3) == 0) {
      model.handler(id("handler"), event(true), draw(3) == 0);
      task();
      model.endHandler();
    }
    model.start(id("start"));
    for (int blocks = 1 + draw(depth + 1); blocks > 0; blocks--) block(depth);
    model.end(id("end"));
  }

  private void block(int depth) {
    switch (draw(depth == 0 ? 6 : 9)) {
      case 0 -> model.waitFor(id("catch"), event(false));
      case 1, 2 -> boundaries(task());
      case 3, 4 -> gateway();
      case 5 -> {
        String id = id("activity");
        if (random.nextBoolean()) model.call(id, CALLED);
        else model.receive(id, Events.message(message(), messages.getLast()));
        boundaries(id);
      }
      case 6 -> parallel(depth - 1);
      default -> {
        String id = id("sub");
        model.subProcess(id);
        scope(depth - 1);
        model.endSubProcess();
        boundaries(id);
      }
    }
  }

  private String task() {
    String id = id("task");
    model.task(id).type(JOB_TYPES.get(draw(JOB_TYPES.size())));
    return id;
  }

  private void boundaries(String activity) {
    String merge = id("merge");
    model.exclusive(merge);
    for (int count = draw(3); count > 0; count--) {
      model.at(activity);
      if (draw(3) == 0) {
        model.accompaniedBy(id("beside"), event(true));
        task();
      } else {
        model.interruptedBy(id("instead"), event(false)).to(merge);
      }
    }
    model.at(merge);
  }

  /// A message may lead back to the gateway, directly or through a task.
  private void gateway() {
    String again = id("again");
    String gateway = id("gateway");
    String merge = id("merge");
    model.exclusive(again).firstOf(gateway).waitFor(id("first"), event(false)).exclusive(merge);
    for (int count = 1 + draw(2); count > 0; count--) {
      boolean loops = random.nextBoolean();
      EventDefinition event = loops ? Events.message(message(), messages.getLast()) : event(false);
      model.at(gateway).waitFor(id("first"), event);
      if (random.nextBoolean()) task();
      model.to(loops ? again : merge);
    }
    model.at(merge);
  }

  private void parallel(int depth) {
    String fork = id("fork");
    String join = id("join");
    model.parallel(fork);
    block(depth);
    model.parallel(join).at(fork);
    block(depth);
    model.to(join).at(join);
  }

  private EventDefinition event(boolean mayRepeat) {
    int kind = draw(10);
    if (kind == 0) {
      signals.add(id("signal"));
      return Events.signal(signals.getLast());
    }
    if (kind > 3 || timers == Timers.NONE) return Events.message(message(), messages.getLast());
    long ms = draw(timers == Timers.DATES ? 60 : 15) * 60_000L + ++lastNumber * 10L;
    if (timers == Timers.DATES)
      return Events.on(Instant.ofEpochMilli(EngineFixture.START_MS + ms).toString());
    String duration = Duration.ofMillis(ms).toString();
    return mayRepeat && random.nextBoolean()
        ? Events.every("R2/" + duration)
        : Events.after(duration);
  }

  private String message() {
    messages.add(id("message"));
    return messages.getLast();
  }

  private String id(String kind) {
    return kind + ++lastNumber;
  }

  private int draw(int bound) {
    return random.nextInt(bound);
  }
}
