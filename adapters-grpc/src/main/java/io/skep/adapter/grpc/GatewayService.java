package io.skep.adapter.grpc;

import io.camunda.zeebe.gateway.protocol.GatewayGrpc.GatewayImplBase;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivatedJob;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.BroadcastSignalRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.BroadcastSignalResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CancelProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CancelProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CompleteJobResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeleteResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeleteResourceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployProcessRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployProcessResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateConditionalRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateConditionalResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateDecisionRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateDecisionResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.FailJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.FailJobResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.MigrateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.MigrateProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ModifyProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ModifyProcessInstanceResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ResolveIncidentRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ResolveIncidentResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.SetVariablesRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.SetVariablesResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ThrowErrorRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ThrowErrorResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.TopologyResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.UpdateJobRetriesRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.UpdateJobRetriesResponse;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.UpdateJobTimeoutRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.UpdateJobTimeoutResponse;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.skep.domain.engine.Answer.ConditionsEvaluated;
import io.skep.domain.engine.Answer.DecisionEvaluated;
import io.skep.domain.engine.Answer.Done;
import io.skep.domain.engine.Answer.InstanceCompleted;
import io.skep.domain.engine.Answer.InstanceCreated;
import io.skep.domain.engine.Answer.ResourcesDeployed;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.process.incident.IncidentCommand.ResolveIncident;
import io.skep.domain.engine.process.instance.InstanceCommand.CancelProcessInstance;
import io.skep.domain.engine.process.job.JobChanges;
import io.skep.domain.engine.process.variable.VariableCommand.SetVariables;
import io.skep.policy.idempotency.IdempotencyKey;
import io.skep.port.in.CommandGateway;
import io.skep.port.in.DeploymentWarnings;
import io.skep.port.in.JobActivation;
import io.skep.port.in.JobStreaming;
import io.skep.port.in.ResourceDeletions;
import io.skep.port.in.TopologyQuery;
import io.skep.port.in.query.ResourceHistory;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

/// The RPCs of the Zeebe gateway protocol. What is not overridden answers UNIMPLEMENTED with its
/// name.
///
/// Runs on the event loops: nothing here waits.
final class GatewayService extends GatewayImplBase {
  private static final long CONFIGURED_TIMEOUT = 0;

  /// Workers open a stream again that ended with an error, and none that ended well.
  private static final Status STREAM_WHEN_STOPPED =
      Status.UNAVAILABLE.withDescription(
          "Expected a running gateway, but it is stopping: open the stream again");

  private final CommandGateway commands;
  private final JobActivation jobs;
  private final JobStreaming streaming;
  private final TopologyQuery topology;
  private final ResourceHistory history;
  private final ResourceDeletions deletions;
  private final DeploymentWarnings warnings;
  private final GatewayApiSettings settings;
  private final BooleanSupplier roomForAnswers;
  private final Set<WorkerCall<?>> workerCalls = ConcurrentHashMap.newKeySet();
  private volatile boolean stopping;

  /// @param roomForAnswers whether clients may be given more than they have taken so far
  GatewayService(
      CommandGateway commands,
      JobActivation jobs,
      JobStreaming streaming,
      TopologyQuery topology,
      ResourceHistory history,
      ResourceDeletions deletions,
      DeploymentWarnings warnings,
      GatewayApiSettings settings,
      BooleanSupplier roomForAnswers) {
    this.commands = commands;
    this.jobs = jobs;
    this.streaming = streaming;
    this.topology = topology;
    this.history = history;
    this.deletions = deletions;
    this.warnings = warnings;
    this.settings = settings;
    this.roomForAnswers = roomForAnswers;
  }

  /// Ends the requests and streams that wait for jobs. Workers ask elsewhere then.
  void stop() {
    stopping = true;
    workerCalls.forEach(WorkerCall::endEarly);
  }

  @Override
  public void topology(TopologyRequest request, StreamObserver<TopologyResponse> client) {
    client.onNext(TopologyResponses.of(topology.topology(), settings.gatewayVersion()));
    client.onCompleted();
  }

  @Override
  public void deployResource(
      DeployResourceRequest request, StreamObserver<DeployResourceResponse> client) {
    UnaryCall.run(
        loggingWarnings(),
        client,
        () -> Requests.deploy(request).withNotices(),
        CONFIGURED_TIMEOUT,
        ResourcesDeployed.class,
        Responses::deployed);
  }

  @Override
  @Deprecated
  public void deployProcess(
      DeployProcessRequest request, StreamObserver<DeployProcessResponse> client) {
    UnaryCall.run(
        loggingWarnings(),
        client,
        () -> Requests.deploy(request).withNotices(),
        CONFIGURED_TIMEOUT,
        ResourcesDeployed.class,
        Responses::processesDeployed);
  }

  @Override
  public void evaluateDecision(
      EvaluateDecisionRequest request, StreamObserver<EvaluateDecisionResponse> client) {
    UnaryCall.run(
        commands,
        client,
        () -> Requests.evaluate(request),
        CONFIGURED_TIMEOUT,
        DecisionEvaluated.class,
        DecisionResponses::evaluated);
  }

  @Override
  public void evaluateConditional(
      EvaluateConditionalRequest request, StreamObserver<EvaluateConditionalResponse> client) {
    UnaryCall.run(
        commands,
        client,
        () -> Requests.evaluate(request),
        CONFIGURED_TIMEOUT,
        ConditionsEvaluated.class,
        Responses::evaluated);
  }

  @Override
  public void createProcessInstance(
      CreateProcessInstanceRequest request, StreamObserver<CreateProcessInstanceResponse> client) {
    UnaryCall.run(
        commands,
        client,
        () -> Envelopes.referenced(Requests.create(request), request.getOperationReference()),
        CONFIGURED_TIMEOUT,
        InstanceCreated.class,
        Responses::created);
  }

  @Override
  public void createProcessInstanceWithResult(
      CreateProcessInstanceWithResultRequest request,
      StreamObserver<CreateProcessInstanceWithResultResponse> client) {
    UnaryCall.run(
        commands,
        client,
        () ->
            Envelopes.referenced(
                Requests.create(request), request.getRequest().getOperationReference()),
        request.getRequestTimeout(),
        InstanceCompleted.class,
        answer -> Responses.completed(answer, settings.maxMessageBytes()));
  }

  @Override
  public void cancelProcessInstance(
      CancelProcessInstanceRequest request, StreamObserver<CancelProcessInstanceResponse> client) {
    run(
        client,
        () ->
            Envelopes.referenced(
                new CancelProcessInstance(request.getProcessInstanceKey()),
                request.getOperationReference()),
        CancelProcessInstanceResponse.getDefaultInstance());
  }

  @Override
  public void migrateProcessInstance(
      MigrateProcessInstanceRequest request,
      StreamObserver<MigrateProcessInstanceResponse> client) {
    run(
        client,
        () -> Envelopes.referenced(Requests.migrate(request), request.getOperationReference()),
        MigrateProcessInstanceResponse.getDefaultInstance());
  }

  @Override
  public void modifyProcessInstance(
      ModifyProcessInstanceRequest request, StreamObserver<ModifyProcessInstanceResponse> client) {
    run(
        client,
        () ->
            Envelopes.referenced(
                ModificationRequests.modify(request), request.getOperationReference()),
        ModifyProcessInstanceResponse.getDefaultInstance());
  }

  @Override
  public void activateJobs(
      ActivateJobsRequest request, StreamObserver<ActivateJobsResponse> client) {
    open(
        client,
        Status.OK,
        call -> {
          var command = Requests.activate(request, settings.maxJobBytes());
          Tenants.COUNT.get().count();
          var stream = new JobStream(call, command, settings.maxMessageBytes(), roomForAnswers);
          return () -> stream.start(jobs, request.getRequestTimeout());
        });
  }

  @Override
  public void streamActivatedJobs(
      StreamActivatedJobsRequest request, StreamObserver<ActivatedJob> client) {
    open(
        client,
        STREAM_WHEN_STOPPED,
        call -> {
          var terms = Requests.stream(request, settings.maxJobBytes());
          Tenants.COUNT.get().count();
          var stream = new JobPushStream(call, terms, settings.maxMessageBytes());
          AccessControl.WATCH.get().accept(call);
          return () -> stream.start(streaming);
        });
  }

  /// @param whenStopped what the worker is told if the gateway stops first
  /// @param prepare makes of the request what starts it; may throw
  private <R> void open(
      StreamObserver<R> client, Status whenStopped, Function<WorkerCall<R>, Runnable> prepare) {
    var call =
        new WorkerCall<>((ServerCallStreamObserver<R>) client, workerCalls::remove, whenStopped);
    Runnable start;
    try {
      start = prepare.apply(call);
    } catch (RuntimeException e) {
      call.fail(Statuses.of(e));
      return;
    }
    workerCalls.add(call);
    // Looked at after the call is in the set: so either stop() finds it there, or it is seen here.
    if (call.hasEnded()) workerCalls.remove(call);
    else if (stopping) call.endEarly();
    else start.run();
  }

  @Override
  public void completeJob(CompleteJobRequest request, StreamObserver<CompleteJobResponse> client) {
    run(client, () -> JobResults.complete(request), CompleteJobResponse.getDefaultInstance());
  }

  @Override
  public void failJob(FailJobRequest request, StreamObserver<FailJobResponse> client) {
    run(client, () -> Requests.fail(request), FailJobResponse.getDefaultInstance());
  }

  @Override
  public void throwError(ThrowErrorRequest request, StreamObserver<ThrowErrorResponse> client) {
    run(client, () -> Requests.throwError(request), ThrowErrorResponse.getDefaultInstance());
  }

  @Override
  public void updateJobRetries(
      UpdateJobRetriesRequest request, StreamObserver<UpdateJobRetriesResponse> client) {
    run(
        client,
        () ->
            Envelopes.referenced(
                JobChanges.NONE
                    .withRetries(request.getRetries())
                    .of(request.getJobKey(), LaterField.RETRIES_LEASE.text(request)),
                request.getOperationReference()),
        UpdateJobRetriesResponse.getDefaultInstance());
  }

  @Override
  public void updateJobTimeout(
      UpdateJobTimeoutRequest request, StreamObserver<UpdateJobTimeoutResponse> client) {
    run(
        client,
        () ->
            Envelopes.referenced(
                JobChanges.NONE
                    .withTimeout(request.getTimeout())
                    .of(request.getJobKey(), LaterField.TIMEOUT_LEASE.text(request)),
                request.getOperationReference()),
        UpdateJobTimeoutResponse.getDefaultInstance());
  }

  @Override
  public void resolveIncident(
      ResolveIncidentRequest request, StreamObserver<ResolveIncidentResponse> client) {
    run(
        client,
        () ->
            Envelopes.referenced(
                new ResolveIncident(request.getIncidentKey(), MetadataOptions.wantsCurrentInputs()),
                request.getOperationReference()),
        ResolveIncidentResponse.getDefaultInstance());
  }

  @Override
  public void setVariables(
      SetVariablesRequest request, StreamObserver<SetVariablesResponse> client) {
    UnaryCall.run(
        commands,
        client,
        () ->
            Envelopes.referenced(
                new SetVariables(
                    request.getElementInstanceKey(),
                    Requests.variables(request.getVariablesBytes()),
                    request.getLocal()),
                request.getOperationReference()),
        CONFIGURED_TIMEOUT,
        Done.class,
        done -> SetVariablesResponse.newBuilder().setKey(done.key()).build());
  }

  @Override
  public void publishMessage(
      PublishMessageRequest request, StreamObserver<PublishMessageResponse> client) {
    UnaryCall.run(
        commands,
        client,
        () -> Requests.publish(request),
        CONFIGURED_TIMEOUT,
        Done.class,
        done ->
            PublishMessageResponse.newBuilder()
                .setKey(done.key())
                .setTenantId(Tenants.shown(request.getTenantId()))
                .build());
  }

  @Override
  public void broadcastSignal(
      BroadcastSignalRequest request, StreamObserver<BroadcastSignalResponse> client) {
    UnaryCall.run(
        commands,
        client,
        () -> Requests.broadcast(request),
        CONFIGURED_TIMEOUT,
        Done.class,
        done ->
            BroadcastSignalResponse.newBuilder()
                .setKey(done.key())
                .setTenantId(Tenants.shown(request.getTenantId()))
                .build());
  }

  @Override
  public void deleteResource(
      DeleteResourceRequest request, StreamObserver<DeleteResourceResponse> client) {
    IdempotencyKey key = CallKeys.KEY.get();
    if (key == null) deleteResourceAndHistory(request, client);
    else
      CallKeys.runOnce(
          commands,
          key,
          request,
          DeleteResourceResponse.parser(),
          client,
          storing -> deleteResourceAndHistory(request, storing));
  }

  private void deleteResourceAndHistory(
      DeleteResourceRequest request, StreamObserver<DeleteResourceResponse> client) {
    var call = new HistoryDeletionCall(commands, history, request);
    var plan = deletions.plan(request.getResourceKey(), null, Tenants.SCOPE.get());
    UnaryCall.run(
        plan.guard().apply(call),
        client,
        () -> Envelopes.referenced(plan.command(), request.getOperationReference()),
        CONFIGURED_TIMEOUT,
        Done.class,
        _ -> call.response());
  }

  /// For what is answered with nothing but that it is done.
  <R> void run(StreamObserver<R> client, Supplier<Command> command, R response) {
    UnaryCall.run(commands, client, command, CONFIGURED_TIMEOUT, Done.class, _ -> response);
  }

  /// The protocol has no field for the warnings of a deployment, so its answer does not wait for
  /// them.
  private CommandGateway loggingWarnings() {
    DeploymentWarnings unawaited =
        (files, deployed) -> {
          var _ = warnings.of(files, deployed);
          return DeploymentWarnings.NONE.of(files, deployed);
        };
    return unawaited.around(commands, _ -> {});
  }
}
