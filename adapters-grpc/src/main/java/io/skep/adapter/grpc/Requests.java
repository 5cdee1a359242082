package io.skep.adapter.grpc;

import com.google.protobuf.ByteString;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ActivateJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.BroadcastSignalRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.CreateProcessInstanceWithResultRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployProcessRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.DeployResourceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateConditionalRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.EvaluateDecisionRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.FailJobRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.MigrateProcessInstanceRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ProcessInstanceCreationStartInstruction;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.PublishMessageRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.StreamActivatedJobsRequest;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass.ThrowErrorRequest;
import io.grpc.Status;
import io.skep.domain.engine.kernel.permission.OnlyProcesses;
import io.skep.domain.engine.operation.modification.ModificationCommand.Mapping;
import io.skep.domain.engine.operation.modification.ModificationCommand.MigrateProcessInstance;
import io.skep.domain.engine.process.condition.ConditionCommand.EvaluateConditional;
import io.skep.domain.engine.process.decision.DecisionCommand.EvaluateDecision;
import io.skep.domain.engine.process.deployment.DeploymentCommand.DeployResources;
import io.skep.domain.engine.process.deployment.Resource;
import io.skep.domain.engine.process.deployment.ResourceNames;
import io.skep.domain.engine.process.element.InstanceDetails;
import io.skep.domain.engine.process.instance.InstanceCommand;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import io.skep.domain.engine.process.instance.InstanceCommand.ResultRequest;
import io.skep.domain.engine.process.job.JobCommand.ActivateJobs;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.domain.engine.process.job.JobCommand.ThrowError;
import io.skep.domain.engine.process.message.MessageCommand.PublishMessage;
import io.skep.domain.engine.process.signal.SignalCommand.BroadcastSignal;
import io.skep.domain.json.JsonObject;
import io.skep.domain.limit.DeploymentLimits;
import io.skep.domain.limit.JsonLimits;
import io.skep.domain.limit.Limit;
import io.skep.port.in.JobStreaming;
import java.util.List;
import java.util.stream.Stream;

/// From requests to commands.
final class Requests {
  private Requests() {}

  /// @throws io.skep.domain.json.JsonSyntaxException if the text is no JSON object
  /// @throws io.skep.domain.limit.LimitExceededException if it has too much
  static JsonObject variables(ByteString text) {
    if (text.isEmpty()) return JsonObject.empty();
    byte[] bytes = text.toByteArray();
    JsonLimits.check(bytes);
    JsonObject variables = JsonObject.parse(bytes);
    Limit.VARIABLES.check(variables.size());
    JsonLimits.checkNames(variables);
    return variables;
  }

  /// Checks the variables of a request that has several documents of them, one document at a time.
  ///
  /// @throws io.skep.domain.limit.LimitExceededException if they are too many together
  static void checkTogether(Stream<ByteString> documents) {
    Limit.VARIABLES.check(documents.mapToLong(text -> variables(text).size()).sum());
  }

  static DeployResources deploy(DeployResourceRequest request) {
    var resources =
        request.getResourcesList().stream()
            .map(file -> resource(file.getName(), file.getContent()))
            .toList();
    DeploymentLimits.check(resources, Runtime.getRuntime().maxMemory());
    return new DeployResources(
        resources, Tenants.of("DeployResource", request.getTenantId()), MetadataOptions.isStaged());
  }

  @SuppressWarnings("deprecation")
  static DeployResources deploy(DeployProcessRequest request) {
    var resources =
        request.getProcessesList().stream()
            .map(file -> resource(file.getName(), file.getDefinition()))
            .toList();
    DeploymentLimits.check(resources, Runtime.getRuntime().maxMemory());
    return new DeployResources(
        resources, Tenants.of("DeployProcess", Tenants.DEFAULT), MetadataOptions.isStaged());
  }

  /// Clients of 8.6 to 8.9 know that a text file is refused, and in these words.
  private static Resource resource(String name, ByteString content) {
    if (ResourceNames.ending(name).equals("txt")) {
      throw Status.INVALID_ARGUMENT
          .withDescription(
              "Command 'CREATE' rejected with code 'INVALID_ARGUMENT': Expected to deploy new resources, but encountered the following errors:\n'%s': unknown resource type. Deploy a .txt file by the REST API"
                  .formatted(name))
          .asRuntimeException();
    }
    return ResourceNames.completed(new Resource(name, content.toByteArray()));
  }

  static EvaluateDecision evaluate(EvaluateDecisionRequest request) {
    return new EvaluateDecision(
        request.getDecisionId(),
        request.getDecisionKey(),
        variables(request.getVariablesBytes()),
        Tenants.of("EvaluateDecision", request.getTenantId()));
  }

  static EvaluateConditional evaluate(EvaluateConditionalRequest request) {
    return new EvaluateConditional(
        variables(request.getVariablesBytes()),
        request.getProcessDefinitionKey(),
        Tenants.of("EvaluateConditional", request.getTenantId()));
  }

  static InstanceCommand create(CreateProcessInstanceRequest request) {
    return create("CreateProcessInstance", request, null);
  }

  static InstanceCommand create(CreateProcessInstanceWithResultRequest request) {
    var result = new ResultRequest(List.copyOf(request.getFetchVariablesList()));
    return create("CreateProcessInstanceWithResult", request.getRequest(), result);
  }

  private static InstanceCommand create(
      String rpc, CreateProcessInstanceRequest request, ResultRequest result) {
    String tenantId = Tenants.of(rpc, request.getTenantId());
    var create =
        new CreateProcessInstance(
            request.getBpmnProcessId(),
            request.getVersion(),
            request.getProcessDefinitionKey(),
            variables(request.getVariablesBytes()),
            result,
            tenantId);
    return MetadataOptions.tagged(create)
        .with(elementIds(request), isDetailed(request) ? details(request) : null);
  }

  private static List<String> elementIds(CreateProcessInstanceRequest request) {
    if (request.getStartInstructionsCount() == 0) return List.of();
    return request.getStartInstructionsList().stream()
        .map(ProcessInstanceCreationStartInstruction::getElementId)
        .toList();
  }

  private static boolean isDetailed(CreateProcessInstanceRequest request) {
    return request.getTagsCount() > 0
        || !request.getBusinessId().isEmpty()
        || request.getRuntimeInstructionsCount() > 0;
  }

  private static InstanceDetails details(CreateProcessInstanceRequest request) {
    return new InstanceDetails(
        List.copyOf(request.getTagsList()),
        request.getBusinessId(),
        request.getRuntimeInstructionsList().stream()
            .map(instruction -> instruction.getTerminate().getAfterElementId())
            .toList());
  }

  static MigrateProcessInstance migrate(MigrateProcessInstanceRequest request) {
    var plan = request.getMigrationPlan();
    return new MigrateProcessInstance(
        request.getProcessInstanceKey(),
        plan.getTargetProcessDefinitionKey(),
        plan.getMappingInstructionsList().stream()
            .map(each -> new Mapping(each.getSourceElementId(), each.getTargetElementId()))
            .toList());
  }

  /// @param maxBytes how large the jobs of an answer may get together
  static ActivateJobs activate(ActivateJobsRequest request, int maxBytes) {
    return new ActivateJobs(
        request.getType(),
        request.getWorker(),
        request.getTimeout(),
        request.getMaxJobsToActivate(),
        List.copyOf(request.getFetchVariableList()),
        Tenants.of("ActivateJobs", request.getTenantFilter(), request.getTenantIdsList()),
        maxBytes,
        OnlyProcesses.updatedBy(Tenants.SCOPE.get().grants()),
        LaterField.POLL_WITH_LEASE.flag(request),
        false);
  }

  /// @param maxBytes how large the jobs that come together may get
  static JobStreaming.Terms stream(StreamActivatedJobsRequest request, int maxBytes) {
    var terms =
        new JobStreaming.Terms(
            request.getType(),
            request.getWorker(),
            request.getTimeout(),
            List.copyOf(request.getFetchVariableList()),
            Tenants.of(
                "StreamActivatedJobs", request.getTenantFilter(), request.getTenantIdsList()),
            maxBytes,
            OnlyProcesses.updatedBy(Tenants.SCOPE.get().grants()),
            LaterField.STREAM_WITH_LEASE.flag(request));
    String problem = terms.problem();
    if (problem == null) return terms;
    throw Status.INVALID_ARGUMENT.withDescription(problem).asRuntimeException();
  }

  static PublishMessage publish(PublishMessageRequest request) {
    return new PublishMessage(
        request.getName(),
        request.getCorrelationKey(),
        request.getTimeToLive(),
        request.getMessageId(),
        variables(request.getVariablesBytes()),
        Tenants.of("PublishMessage", request.getTenantId()),
        LaterField.MESSAGE_BUSINESS_ID.text(request));
  }

  static BroadcastSignal broadcast(BroadcastSignalRequest request) {
    return new BroadcastSignal(
        request.getSignalName(),
        variables(request.getVariablesBytes()),
        Tenants.of("BroadcastSignal", request.getTenantId()));
  }

  static FailJob fail(FailJobRequest request) {
    return new FailJob(
        request.getJobKey(),
        request.getRetries(),
        Math.max(0, request.getRetryBackOff()),
        request.getErrorMessage(),
        variables(request.getVariablesBytes()),
        LaterField.FAILURE_LEASE.text(request));
  }

  static ThrowError throwError(ThrowErrorRequest request) {
    return new ThrowError(
        request.getJobKey(),
        request.getErrorCode(),
        request.getErrorMessage(),
        variables(request.getVariablesBytes()),
        LaterField.ERROR_LEASE.text(request));
  }
}
