package io.skep.adapter.grpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.skep.domain.engine.process.instance.InstanceCommand.CreateProcessInstance;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Reads the metadata that stages a deployment, names a version tag or asks for current inputs,
/// because Camunda's messages have no fields for them. Other calls ignore it: a client may add it
/// to all of its calls.
@NullMarked
final class MetadataOptions implements ServerInterceptor {
  private static final Metadata.Key<String> STAGED =
      Metadata.Key.of("skep-staged", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> TAG =
      Metadata.Key.of("skep-version-tag", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<byte[]> UTF8_TAG =
      Metadata.Key.of("skep-version-tag-bin", Metadata.BINARY_BYTE_MARSHALLER);
  private static final Metadata.Key<String> CURRENT_INPUTS =
      Metadata.Key.of("skep-current-inputs", Metadata.ASCII_STRING_MARSHALLER);

  private record Sent(List<String> staged, List<String> tags, List<String> currentInputs) {}

  private static final Context.Key<Sent> SENT =
      Context.keyWithDefault("metadata options", new Sent(List.of(), List.of(), List.of()));

  @Override
  public <Q, R> ServerCall.Listener<Q> interceptCall(
      ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
    if (!headers.containsKey(STAGED)
        && !headers.containsKey(TAG)
        && !headers.containsKey(UTF8_TAG)
        && !headers.containsKey(CURRENT_INPUTS)) return next.startCall(call, headers);
    List<String> tags = values(headers, TAG);
    for (byte[] tag : values(headers, UTF8_TAG)) tags.add(new String(tag, UTF_8));
    var sent = new Sent(values(headers, STAGED), tags, values(headers, CURRENT_INPUTS));
    Context own = Context.current().withValue(SENT, sent);
    return Contexts.interceptCall(own, call, headers, next);
  }

  private static <T> List<T> values(Metadata headers, Metadata.Key<T> key) {
    var values = new ArrayList<T>();
    Iterable<T> all = headers.getAll(key);
    if (all != null) all.forEach(values::add);
    return values;
  }

  /// Whether the call that is being handled asks to stage its deployment.
  ///
  /// @throws StatusRuntimeException unless the entry is absent, `true` or `false`
  static boolean isStaged() {
    return flag(STAGED, SENT.get().staged);
  }

  /// Whether the call that is being handled asks to retry an incident with current inputs.
  ///
  /// @throws StatusRuntimeException unless the entry is absent, `true` or `false`
  static boolean wantsCurrentInputs() {
    return flag(CURRENT_INPUTS, SENT.get().currentInputs);
  }

  private static boolean flag(Metadata.Key<String> key, List<String> values) {
    if (values.isEmpty() || values.equals(List.of("false"))) return false;
    if (values.equals(List.of("true"))) return true;
    throw invalid(
        "Expected one metadata entry %s with true or false, but got %s"
            .formatted(key.name(), values));
  }

  /// A creation with the version tag of the call that is being handled, if that has one.
  ///
  /// @throws StatusRuntimeException if the tag is blank or repeated, or the request names a version
  static CreateProcessInstance tagged(CreateProcessInstance create) {
    List<String> tags = SENT.get().tags;
    if (tags.isEmpty()) return create;
    // An unset variable in a script must not start the default version.
    if (tags.size() > 1 || tags.getFirst().isBlank())
      throw invalid(
          "Expected one metadata entry %s with a version tag, but got %s"
              .formatted(TAG.name(), tags));
    if (!create.isOfLatest() || create.processDefinitionKey() > 0)
      throw invalid(
          "Expected the metadata entry %s with only a bpmnProcessId and the latest version, but the request has a key or a version"
              .formatted(TAG.name()));
    return create.tagged(tags.getFirst());
  }

  private static StatusRuntimeException invalid(String message) {
    return Status.INVALID_ARGUMENT.withDescription(message).asRuntimeException();
  }
}
