package io.skep.adapter.connector.agent;

import io.skep.adapter.connector.identity.Credential;
import io.skep.adapter.connector.job.ServiceCall;
import java.net.URI;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4FamilyHttpSigner;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.AwsSessionCredentialsIdentity;

/// Signs requests with AWS Signature Version 4. Only the SDK's signer is used: its clients would
/// connect without the guard, and look for the credentials of the gateway's own machine.
final class AwsSignature {
  private AwsSignature() {}

  /// Adds the signature of a `POST` to its headers.
  static void add(
      ServiceCall call, URI uri, byte[] body, String service, String region, Credential keys) {
    String id = keys.accessKey();
    String secret = keys.secretKey();
    AwsCredentialsIdentity identity =
        keys.token().isEmpty()
            ? AwsCredentialsIdentity.create(id, secret)
            : AwsSessionCredentialsIdentity.create(id, secret, keys.token());
    SignRequest<AwsCredentialsIdentity> request =
        SignRequest.builder(identity)
            .request(SdkHttpRequest.builder().method(SdkHttpMethod.POST).uri(uri).build())
            .payload(ContentStreamProvider.fromByteArrayUnsafe(body))
            .putProperty(AwsV4FamilyHttpSigner.SERVICE_SIGNING_NAME, service)
            .putProperty(AwsV4HttpSigner.REGION_NAME, region)
            .build();
    AwsV4HttpSigner.create()
        .sign(request)
        .request()
        .forEachHeader((name, values) -> values.forEach(value -> call.header(name, value)));
  }
}
