package io.skep.adapter.connector.job;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.skep.adapter.connector.core.ConnectorException;
import io.skep.adapter.connector.core.TokenRequests;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.setting.ConnectorCore;
import io.skep.crypto.tls.Pkcs8;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The function `createGithubAppInstallationToken`, after GitHub's page "Authenticating as a GitHub
/// App installation".
final class GitHubAppTokens {
  private static final Pattern PEM =
      Pattern.compile("-----BEGIN (RSA )?PRIVATE KEY-----([^-]*)-----END");

  /// GitHub recommends backdating by a minute against clock drift, and allows ten minutes at most.
  private static final int BACKDATED_SECONDS = 60;

  private static final int VALID_SECONDS = 300;

  private GitHubAppTokens() {}

  /// Requests a new installation token.
  ///
  /// @param arguments `privateKey`, `appId` and `installationId`
  /// @throws ConnectorException with [TokenRequests#FAILED] if GitHub returns none
  static String create(ConnectorCore core, Work work, Input arguments) {
    work.redaction().add(arguments.text("privateKey"));
    String installation = arguments.required("installationId").strip();
    if (!installation.matches("\\d+")) throw arguments.wrong("installationId", "a number");
    String jwt = jwt(arguments, core.feel().time().instant());
    work.redaction().add(jwt);
    String base = core.settings().urls().gitHub();
    URI uri = URI.create(base + "/app/installations/" + installation + "/access_tokens");
    ServiceCall call =
        new ServiceCall(core.http(), core.feel().time(), work, uri)
            .header("Authorization", "Bearer " + jwt)
            .header("Accept", "application/vnd.github+json");
    ServiceCall.Response response = TokenRequests.send(() -> call.post(Trees.object()));
    String token = response.body().path("token").asText("");
    if (response.status() >= 300 || token.isBlank()) {
      String reason = response.body().path("message").asText("");
      throw TokenRequests.refusal(uri, response.status(), reason, null);
    }
    work.redaction().add(token);
    return token;
  }

  private static String jwt(Input arguments, Instant now) {
    JWTClaimsSet claims =
        new JWTClaimsSet.Builder()
            .issuer(arguments.required("appId").strip())
            .claim("iat", now.getEpochSecond() - BACKDATED_SECONDS)
            .claim("exp", now.getEpochSecond() + VALID_SECONDS)
            .build();
    var jwt =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.RS256).type(JOSEObjectType.JWT).build(), claims);
    try {
      jwt.sign(new RSASSASigner(key(arguments.required("privateKey"))));
    } catch (GeneralSecurityException | JOSEException | IllegalArgumentException _) {
      throw arguments.wrong("privateKey", "an unencrypted RSA key of 2048 bits or more in PEM");
    }
    return jwt.serialize();
  }

  private static PrivateKey key(String text) throws GeneralSecurityException {
    // In an environment variable, line breaks are often written as escapes.
    Matcher pem = PEM.matcher(text.replace("\\n", "\n").replace("\\r", ""));
    if (!pem.find()) throw new InvalidKeySpecException("Expected a key in PEM");
    byte[] der = Base64.getMimeDecoder().decode(pem.group(2));
    return KeyFactory.getInstance("RSA")
        .generatePrivate(new PKCS8EncodedKeySpec(pem.group(1) == null ? der : Pkcs8.ofRsa(der)));
  }
}
