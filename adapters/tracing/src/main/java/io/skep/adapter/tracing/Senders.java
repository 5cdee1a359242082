package io.skep.adapter.tracing;

import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.opentelemetry.common.ComponentLoader;
import io.opentelemetry.exporter.sender.grpc.managedchannel.internal.UpstreamGrpcSender;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.common.export.GrpcSender;
import io.opentelemetry.sdk.common.export.GrpcSenderConfig;
import io.opentelemetry.sdk.common.export.GrpcSenderProvider;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.HttpSenderConfig;
import io.opentelemetry.sdk.common.export.HttpSenderProvider;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Gives the SDK its senders, whatever else is on the class path: the JDK's HTTP client, and the
/// gRPC library that the gateway has anyway.
final class Senders implements ComponentLoader, HttpSenderProvider, GrpcSenderProvider {
  private final AtomicReference<Feedback> feedback = new AtomicReference<>(Feedback.NONE);
  private @Nullable ConfigProperties config;
  private volatile @Nullable ManagedChannel channel;

  /// @param config names the certificates, which the SDK's own gRPC channel would pass over
  void use(ConfigProperties config) {
    this.config = config;
  }

  @Override
  public <T> Iterable<T> load(Class<T> type) {
    boolean isSender = type == HttpSenderProvider.class || type == GrpcSenderProvider.class;
    return isSender ? List.of(type.cast(this)) : List.of();
  }

  /// Returns the feedback in the last response, and forgets it.
  Feedback takeFeedback() {
    return feedback.getAndSet(Feedback.NONE);
  }

  @Override
  public HttpSender createSender(HttpSenderConfig sender) {
    return new OtlpHttpSender(sender, feedback::set);
  }

  @Override
  public GrpcSender createSender(GrpcSenderConfig sender) {
    URI endpoint = sender.getEndpoint();
    boolean isTls = endpoint.getScheme().equals("https");
    int port = endpoint.getPort() >= 0 ? endpoint.getPort() : isTls ? 443 : 80;
    ChannelCredentials credentials = isTls ? tls() : InsecureChannelCredentials.create();
    ManagedChannel opened =
        Grpc.newChannelBuilderForAddress(endpoint.getHost(), port, credentials)
            .intercept(new GrpcFeedback(feedback::set))
            .build();
    channel = opened;
    return new UpstreamGrpcSender(
        opened,
        sender.getFullMethodName(),
        sender.getCompressor(),
        /* shutdownChannel= */ true,
        sender.getTimeout(),
        sender.getHeadersSupplier(),
        sender.getExecutorService());
  }

  /// Has the next request connect at once. By itself gRPC would wait for up to two minutes.
  void reconnect() {
    ManagedChannel open = channel;
    if (open != null) open.resetConnectBackoff();
  }

  private ChannelCredentials tls() {
    var tls = TlsChannelCredentials.newBuilder();
    File trusted = file("certificate");
    File chain = file("client.certificate");
    File key = file("client.key");
    try {
      if (trusted != null) tls.trustManager(trusted);
      if (chain != null && key != null) tls.keyManager(chain, key);
    } catch (IOException e) {
      throw new UncheckedIOException("Expected to read the certificates for OTLP, but: " + e, e);
    }
    return tls.build();
  }

  private @Nullable File file(String name) {
    String path = config == null ? null : Receiver.property(config, name);
    return path == null ? null : new File(path);
  }
}
