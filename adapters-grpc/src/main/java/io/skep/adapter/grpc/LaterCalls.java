package io.skep.adapter.grpc;

import com.google.protobuf.Empty;
import io.camunda.zeebe.gateway.protocol.GatewayGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.skep.domain.engine.Command;
import io.skep.domain.engine.admin.envelope.Envelopes;
import io.skep.domain.engine.process.instance.InstanceCommand.AssignBusinessId;
import io.skep.domain.engine.process.job.JobChanges;
import java.util.List;

/// The calls of the gateway protocol 8.10 that the generated code lacks. Their requests are read as
/// [Empty] with a [LaterField] for each value; their responses have no fields.
final class LaterCalls {
  static final MethodDescriptor<Empty, Empty> UPDATE_JOB_PRIORITY = unary("UpdateJobPriority");
  static final MethodDescriptor<Empty, Empty> ASSIGN_BUSINESS_ID =
      unary("AssignProcessInstanceBusinessId");
  static final List<MethodDescriptor<Empty, Empty>> ALL =
      List.of(UPDATE_JOB_PRIORITY, ASSIGN_BUSINESS_ID);

  private LaterCalls() {}

  private static MethodDescriptor<Empty, Empty> unary(String name) {
    var marshaller = ProtoUtils.marshaller(Empty.getDefaultInstance());
    return MethodDescriptor.newBuilder(marshaller, marshaller)
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName(MethodDescriptor.generateFullMethodName(GatewayGrpc.SERVICE_NAME, name))
        .build();
  }

  /// The generated calls of a service together with these.
  static ServerServiceDefinition beside(GatewayService service) {
    ServerServiceDefinition generated = service.bindService();
    var descriptor =
        ServiceDescriptor.newBuilder(GatewayGrpc.SERVICE_NAME)
            .setSchemaDescriptor(new LaterProtocol());
    generated.getServiceDescriptor().getMethods().forEach(descriptor::addMethod);
    ALL.forEach(descriptor::addMethod);
    var all = ServerServiceDefinition.builder(descriptor.build());
    generated.getMethods().forEach(all::addMethod);
    Empty done = Empty.getDefaultInstance();
    return all.addMethod(
            UPDATE_JOB_PRIORITY,
            ServerCalls.asyncUnaryCall(
                (request, client) -> service.run(client, () -> priority(request), done)))
        .addMethod(
            ASSIGN_BUSINESS_ID,
            ServerCalls.asyncUnaryCall(
                (request, client) -> service.run(client, () -> assignment(request), done)))
        .build();
  }

  private static Command priority(Empty request) {
    if (!LaterField.PRIORITY.hasNumber(request)) {
      throw Status.INVALID_ARGUMENT
          .withDescription("Expected to update the priority of a job, but the request has none")
          .asRuntimeException();
    }
    Command update =
        JobChanges.NONE
            .withPriority((int) LaterField.PRIORITY.number(request))
            .of(
                LaterField.PRIORITY_JOB_KEY.number(request),
                LaterField.PRIORITY_LEASE.text(request));
    return Envelopes.referenced(update, LaterField.PRIORITY_REFERENCE.number(request));
  }

  private static Command assignment(Empty request) {
    return new AssignBusinessId(
        LaterField.ASSIGNMENT_INSTANCE_KEY.number(request),
        LaterField.ASSIGNMENT_BUSINESS_ID.text(request));
  }
}
