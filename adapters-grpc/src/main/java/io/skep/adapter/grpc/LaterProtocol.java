package io.skep.adapter.grpc;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.camunda.zeebe.gateway.protocol.GatewayOuterClass;
import io.grpc.protobuf.ProtoFileDescriptorSupplier;

/// Describes the gateway protocol to reflection: the generated description with [LaterCalls] and
/// each [LaterField]. It is built when a client first asks.
final class LaterProtocol implements ProtoFileDescriptorSupplier {
  private FileDescriptor file;

  /// Returns the same object each time, because gRPC reflection compares files by identity.
  @Override
  public synchronized FileDescriptor getFileDescriptor() {
    if (file == null) file = extended(GatewayOuterClass.getDescriptor());
    return file;
  }

  private static FileDescriptor extended(FileDescriptor generated) {
    FileDescriptorProto.Builder proto = generated.toProto().toBuilder();
    for (var call : LaterCalls.ALL) {
      String name = call.getBareMethodName();
      proto.addMessageTypeBuilder().setName(name + "Request");
      proto.addMessageTypeBuilder().setName(name + "Response");
      proto
          .getServiceBuilder(0)
          .addMethodBuilder()
          .setName(name)
          .setInputType(".%s.%sRequest".formatted(proto.getPackage(), name))
          .setOutputType(".%s.%sResponse".formatted(proto.getPackage(), name));
    }
    for (DescriptorProto.Builder message : proto.getMessageTypeBuilderList())
      for (LaterField field : LaterField.values())
        if (field.messageName.equals(message.getName())) add(field, message);
    try {
      return FileDescriptor.buildFrom(
          proto.build(), generated.getDependencies().toArray(FileDescriptor[]::new));
    } catch (DescriptorValidationException e) {
      throw new IllegalStateException(
          "Expected generated code without the fields of LaterField, but: " + e.getMessage(), e);
    }
  }

  private static void add(LaterField field, DescriptorProto.Builder message) {
    FieldDescriptorProto.Builder added =
        message
            .addFieldBuilder()
            .setName(field.fieldName)
            .setNumber(field.number)
            .setLabel(FieldDescriptorProto.Label.LABEL_OPTIONAL)
            .setType(
                switch (field.type) {
                  case BOOL -> FieldDescriptorProto.Type.TYPE_BOOL;
                  case INT32, OPTIONAL_INT32 -> FieldDescriptorProto.Type.TYPE_INT32;
                  case INT64 -> FieldDescriptorProto.Type.TYPE_INT64;
                  case OPTIONAL_UINT64 -> FieldDescriptorProto.Type.TYPE_UINT64;
                  case STRING, OPTIONAL_STRING -> FieldDescriptorProto.Type.TYPE_STRING;
                });
    if (!field.type.name().startsWith("OPTIONAL")) return;
    // An optional field of proto3 is the only member of a oneof.
    added.setProto3Optional(true).setOneofIndex(message.getOneofDeclCount());
    message.addOneofDeclBuilder().setName("_" + field.fieldName);
  }
}
