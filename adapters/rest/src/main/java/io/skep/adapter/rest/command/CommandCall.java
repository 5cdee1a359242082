package io.skep.adapter.rest.command;

import io.skep.adapter.rest.http.Handler;
import io.skep.adapter.rest.http.OneCommandHandler;
import io.skep.adapter.rest.http.Problems;
import io.skep.adapter.rest.http.Request;
import io.skep.adapter.rest.http.Tenants;
import io.skep.adapter.rest.search.ReadCall;
import io.skep.domain.engine.Answer;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.Rejection;
import io.skep.http.Client;
import io.skep.http.Response;
import io.skep.policy.idempotency.IdempotencyKey;
import io.skep.port.in.CommandGateway;
import io.skep.port.out.Reply;
import io.skep.port.out.Reply.Answered;
import io.skep.port.out.Reply.Refused;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/// Handles requests that run one command.
///
/// @param <A> what the command is answered with
public final class CommandCall<A extends Answer> implements OneCommandHandler {
  private static final long CONFIGURED_TIMEOUT = 0;

  private final CommandGateway commands;
  private final Function<Request, Command> read;
  private final ToLongFunction<Request> timeoutMs;
  private final Class<A> answerType;
  private final BiConsumer<A, Client> respond;

  private CommandCall(
      CommandGateway commands,
      Function<Request, Command> read,
      ToLongFunction<Request> timeoutMs,
      Class<A> answerType,
      BiConsumer<A, Client> respond) {
    this.commands = commands;
    this.read = read;
    this.timeoutMs = timeoutMs;
    this.answerType = answerType;
    this.respond = respond;
  }

  /// A route that sends one command and responds with its answer.
  ///
  /// @param read makes the command out of the request; may throw. What it does not read of the body
  ///   is refused.
  public static <A extends Answer> Handler of(
      CommandGateway commands,
      Function<Request, Command> read,
      Class<A> answerType,
      Function<A, Response> respond) {
    return of(commands, read, _ -> CONFIGURED_TIMEOUT, answerType, respond);
  }

  /// The same for a call that says how long it may take.
  ///
  /// @param timeoutMs 0 and less for the configured time
  public static <A extends Answer> Handler of(
      CommandGateway commands,
      Function<Request, Command> read,
      ToLongFunction<Request> timeoutMs,
      Class<A> answerType,
      Function<A, Response> respond) {
    return new CommandCall<>(
        commands,
        read,
        timeoutMs,
        answerType,
        (answer, client) -> respondNow(respond, answer, client));
  }

  /// The same for a response that needs more than the command's answer.
  public static <A extends Answer> Handler later(
      CommandGateway commands,
      Function<Request, Command> read,
      Class<A> answerType,
      Function<A, CompletionStage<Response>> respond) {
    return new CommandCall<>(
        commands,
        read,
        _ -> CONFIGURED_TIMEOUT,
        answerType,
        (answer, client) ->
            client.answerLater(
                CompletableFuture.completedStage(answer).thenCompose(respond), ReadCall::problem));
  }

  /// For what is answered with nothing but that it is done.
  public static Handler done(CommandGateway commands, Function<Request, Command> read) {
    return of(commands, read, Done.class, _ -> Response.done());
  }

  @Override
  public void handle(Request request, Client client) {
    Command command = read.apply(request);
    long ms = timeoutMs.applyAsLong(request);
    if (!request.isForm()) request.body().refuseRest();
    request.rate().count(command);
    Command own = inCallersName(command, request, commands);
    IdempotencyKey key = request.idempotencyKey();
    commands.send(key == null ? own : key.around(own), ms, reply -> reply(reply, command, client));
  }

  /// Adds the request's trace, and its caller's scope and name, to a command.
  public static Command inCallersName(Command command, Request request, CommandGateway commands) {
    Command traced = commands.takesTraces() ? request.traced(command) : command;
    Command restricted = Tenants.restrict(traced, request);
    return request.isByHand()
        ? request.caller().attributeByHand(restricted)
        : request.caller().attribute(restricted);
  }

  private void reply(Reply reply, Command command, Client client) {
    switch (reply) {
      case Answered(Rejection rejection) -> client.fail(Problems.of(rejection, command));
      case Answered answered -> respond(answered.answer(), client);
      case Refused refused -> client.fail(Problems.of(refused));
    }
  }

  private void respond(Answer answer, Client client) {
    if (answerType.isInstance(answer)) respond.accept(answerType.cast(answer), client);
    else
      client.fail(
          new ClassCastException(
              "Expected a %s, but got %s".formatted(answerType, answer.getClass())));
  }

  private static <A> void respondNow(Function<A, Response> respond, A answer, Client client) {
    Response response;
    try {
      response = respond.apply(answer);
    } catch (RuntimeException e) {
      client.fail(e);
      return;
    }
    client.answer(response);
  }
}
