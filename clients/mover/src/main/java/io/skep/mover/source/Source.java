package io.skep.mover.source;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.api.ClientException;
import java.io.InputStream;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where running instances come from. A source only reads, but for its [Control].
///
/// The calls come in this order: [#deployments], [#count], [#messages], [#instances], [#losses].
/// [Candidate#read], [#document] and the control are called by several threads at once. All fail
/// with [ClientException].
public interface Source extends AutoCloseable {
  /// For people, without credentials: "Operaton at http://old:8080/engine-rest".
  String name();

  /// The models, decisions and forms that the instances may need, the oldest first, so that the
  /// versions of each id ascend. They are ready to be deployed: converted, if they need that. Those
  /// without a [Deployment#release] come first, and ascend among themselves.
  List<Deployment> deployments();

  /// The staging policies. Called after [#deployments].
  default List<StagingPolicy> stagingPolicies() {
    return List.of();
  }

  /// What differs from the source once some of its [#deployments] are deployed, as sentences.
  default List<String> modelLosses(List<Deployment> chosen) {
    return List.of();
  }

  /// About how many [#instances] there are, for the progress bar; -1 if that is not known.
  default long count() {
    return -1;
  }

  /// The running instances that no other has called, within the [Scope]; each once. The stream may
  /// be lazy and is closed. It is read to its end before a [Control] changes anything, so paging by
  /// offsets is safe from that.
  Stream<Candidate> instances();

  /// The messages that are kept for their time to live, the oldest first.
  default Stream<BufferedMessage> messages() {
    return Stream.empty();
  }

  /// The bytes of a document that a variable refers to. They are stored under the same id if no
  /// other tenant has it, and the reference is brought up to date.
  ///
  /// @param reference as the variable has it; see [DocumentReferences]
  /// @return `null` if the source does not have them, which is reported as lost
  default @Nullable InputStream document(JsonNode reference) {
    return null;
  }

  /// As [#document(JsonNode)], but `null` also if the source keeps the document from that tenant.
  ///
  /// @param tenantId of the instance or message that has the reference, at the source
  default @Nullable InputStream document(JsonNode reference, String tenantId) {
    return document(reference);
  }

  /// Describes the losses that concern no single instance, such as buffered messages, in one
  /// sentence each. Called at the end.
  default List<String> losses() {
    return List.of();
  }

  /// Whether it is a file of instances. It is read several times, and nothing of it is installed
  /// unless all can be.
  default boolean isFile() {
    return false;
  }

  /// `null` if instances cannot be suspended and deleted there.
  default @Nullable Control control() {
    return null;
  }

  @Override
  default void close() {}
}
