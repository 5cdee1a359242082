package io.skep.adapter.rest.instance;

import io.skep.adapter.rest.command.CommandCall;
import io.skep.adapter.rest.command.OperationReferences;
import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.JsonBody;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.RouteTable;
import io.skep.adapter.rest.http.Tenants;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.process.timer.TimerChange;
import io.skep.domain.engine.process.timer.TimerCommand.FireTimer;
import io.skep.domain.engine.process.timer.TimerCommand.PauseStartTimers;
import io.skep.domain.engine.process.timer.TimerCommand.RescheduleTimer;
import io.skep.domain.engine.process.timer.TimerCommand.ResumeStartTimers;
import io.skep.http.JsonWriter;
import io.skep.http.Problem;
import io.skep.http.Response;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.access.Operation;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.function.Function;

/// Routes that fire a timer, change its date, or pause the start timers of a process.
public final class TimerRoutes implements RouteTable.Source {
  private static final String TIMER = "/v2/timers/{timerKey}";
  private static final String STARTS = "/v2/start-timers";

  private final CommandGateway commands;

  @Inject
  TimerRoutes(CommandGateway commands) {
    this.commands = commands;
  }

  @Override
  public void addTo(RouteTable table) {
    table
        .requiring(Operation.MODIFY_INSTANCE)
        .post(TIMER + "/trigger", answering("processInstanceKey", TimerRoutes::fire))
        .post(TIMER + "/rescheduling", answering("timerKey", TimerRoutes::reschedule))
        .requiring(Operation.SUSPEND_INSTANCE)
        .post(STARTS + "/suspension", CommandCall.done(commands, TimerRoutes::pause))
        .post(STARTS + "/resumption", CommandCall.done(commands, TimerRoutes::resume));
  }

  private Handler answering(String name, Function<Request, Command> read) {
    return CommandCall.of(
        commands,
        request -> OperationReferences.of(request.body(), read.apply(request)),
        Done.class,
        done -> Response.json(new JsonWriter().open().key(name, done.key()).close()));
  }

  private static Command fire(Request request) {
    return new FireTimer(request.key("timerKey"));
  }

  private static Command reschedule(Request request) {
    return new RescheduleTimer(request.key("timerKey"), change(request.body()));
  }

  /// Reads `dueDate` or `shiftBy`.
  ///
  /// @throws Problem unless there is exactly one of them, within its range
  public static TimerChange change(JsonBody body) {
    if (body.has("dueDate") == body.has("shiftBy")) {
      throw Problem.invalid(
          "Expected either dueDate or shiftBy, but got "
              + (body.has("dueDate") ? "both" : "neither"));
    }
    if (body.has("shiftBy")) return TimerChange.by(shiftMs(body));
    long atMs = body.time("dueDate", 0);
    if (atMs > 0 && atMs <= TimerChange.LATEST_MS) return TimerChange.to(atMs);
    throw body.unreadable("dueDate", "a date in the years 1970 to 9999");
  }

  private static long shiftMs(JsonBody body) {
    try {
      return Duration.parse(body.neededText("shiftBy")).toMillis();
    } catch (DateTimeParseException | ArithmeticException _) {
      throw body.unreadable("shiftBy", "days, hours, minutes or seconds, such as P2D or -PT30M");
    }
  }

  private static Command pause(Request request) {
    JsonBody body = request.body();
    return new PauseStartTimers(
        body.neededText("processDefinitionId"),
        Tenants.of(request),
        body.bool("evenIfNotDeployed", false));
  }

  private static Command resume(Request request) {
    JsonBody body = request.body();
    return new ResumeStartTimers(
        body.neededText("processDefinitionId"), Tenants.of(request), body.bool("catchUp", false));
  }
}
