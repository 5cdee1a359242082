package io.skep.adapter.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.skep.domain.limit.Limit;
import java.io.IOException;

/// Counts the entries of a request's repeated fields on the wire. Two bytes there become an object
/// of fifty, so this comes before the generated code reads the request.
final class RequestCounts {
  /// An entry has a tag and a length at least, so shorter requests cannot have too many.
  static final int SAFE_BYTES = 2 * Limit.LIST_ITEMS.max();

  /// Protobuf reserves this number, so no protocol has it.
  private static final int COUNT_FIELD = 19_999;

  private int count;

  private RequestCounts() {}

  /// Returns a substitute for a request with too many entries. A marshaller's exception would reach
  /// the client as UNKNOWN, so an empty request carries the count to [#refusal].
  ///
  /// @return `null` if the request may be parsed, or is malformed, which the generated code reports
  static Message standIn(byte[] request, Message prototype) {
    if (request.length < SAFE_BYTES) return null;
    var counts = new RequestCounts();
    try {
      counts.read(CodedInputStream.newInstance(request), prototype.getDescriptorForType());
    } catch (IOException _) {
      // The generated code would make objects of all that comes before the fault.
    }
    int count = counts.count;
    if (count <= Limit.LIST_ITEMS.max()) return null;
    var field = UnknownFieldSet.Field.newBuilder().addVarint(count).build();
    var fields = UnknownFieldSet.newBuilder().addField(COUNT_FIELD, field).build();
    return prototype.newBuilderForType().setUnknownFields(fields).build();
  }

  /// Why a request is refused that [#standIn] has made; `null` for others.
  static String refusal(Object request) {
    if (!(request instanceof Message message)) return null;
    UnknownFieldSet unknown = message.getUnknownFields();
    if (unknown.isEmpty() || unknown.getField(COUNT_FIELD).getVarintList().isEmpty()) return null;
    return Limit.LIST_ITEMS.refusal(unknown.getField(COUNT_FIELD).getVarintList().getFirst());
  }

  /// Counts entries of all repeated fields, at any depth. Unknown fields count too, as they are
  /// kept. No request of the protocol contains itself, which bounds the depth.
  private void read(CodedInputStream in, Descriptor type) throws IOException {
    for (int tag; (tag = in.readTag()) != 0; ) {
      FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      int wireType = WireFormat.getTagWireType(tag);
      boolean isKnown = field != null && wireType == field.getLiteType().getWireType();
      if (!isKnown || field.isRepeated()) count++;
      if (isKnown && field.getType() == FieldDescriptor.Type.MESSAGE) {
        int outer = in.pushLimit(in.readRawVarint32());
        read(in, field.getMessageType());
        in.popLimit(outer);
      } else if (wireType != WireFormat.WIRETYPE_START_GROUP
          && wireType != WireFormat.WIRETYPE_END_GROUP) {
        // What is within a group is counted as if it were beside it.
        in.skipField(tag);
      }
    }
  }
}
