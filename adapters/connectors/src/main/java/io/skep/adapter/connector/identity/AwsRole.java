package io.skep.adapter.connector.identity;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.TokenRequests;
import io.skep.adapter.connector.identity.Platform.Answer;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.KnownInputs;
import io.skep.adapter.connector.job.Verdict;
import io.skep.adapter.connector.job.Work;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The pod's IAM role, from a web identity or else from the container's agent, as in the default
/// chain of AWS's SDKs. That chain itself would also offer the backup store's keys and the node's
/// role, and would retry and connect on its own.
final class AwsRole implements Issuer {
  private static final String WEB_TOKEN_FILE = "AWS_WEB_IDENTITY_TOKEN_FILE";
  private static final String STS_URL = "AWS_ENDPOINT_URL_STS";
  private static final String AGENT_URL = "AWS_CONTAINER_CREDENTIALS_FULL_URI";
  private static final String AGENT_PATH = "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI";
  private static final String AGENT_TOKEN = "AWS_CONTAINER_AUTHORIZATION_TOKEN";
  private static final String AGENT_TOKEN_FILE = "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE";
  private static final String ECS_AGENT = "http://169.254.170.2";

  private final Platform platform;

  AwsRole(Platform platform) {
    this.platform = platform;
  }

  @Override
  public void check(Input authentication) {
    KnownInputs.check(authentication, "type");
  }

  @Override
  public Issued issue(Work work) {
    if (platform.has(WEB_TOKEN_FILE)) return ofWebIdentity(work);
    if (platform.has(AGENT_PATH) || platform.has(AGENT_URL)) return ofContainer(work);
    throw Platform.failure("neither %s nor %s is set".formatted(WEB_TOKEN_FILE, AGENT_URL));
  }

  private Issued ofWebIdentity(Work work) {
    Map<String, String> form =
        Map.of(
            "Action", "AssumeRoleWithWebIdentity",
            "Version", "2011-06-15",
            "RoleArn", platform.required("AWS_ROLE_ARN"),
            "RoleSessionName", platform.variable("AWS_ROLE_SESSION_NAME", "skep"),
            "WebIdentityToken", platform.token(WEB_TOKEN_FILE, work));
    Answer answer = platform.post(sts(), form, work);
    String code = element(answer, "Code");
    // STS reports these temporary conditions with status 400.
    if (code.equals("Throttling") || code.equals("IDPCommunicationError"))
      work.progress().answered(Verdict.DEFERRED, TokenRequests.FAILED);
    String reason = code + " " + element(answer, "Message");
    return issued(answer, name -> element(answer, name), "SessionToken", reason);
  }

  /// The service in the pod's region, not in that of a job's input.
  URI sts() {
    String region = platform.variable("AWS_REGION", platform.variable("AWS_DEFAULT_REGION", ""));
    String usual =
        "https://sts.%samazonaws.com%s"
            .formatted(region.isEmpty() ? "" : region + ".", region.startsWith("cn-") ? ".cn" : "");
    return Platform.address(platform.variable(STS_URL, usual), STS_URL + " or AWS_REGION");
  }

  /// The text of an XML element. Keys, tokens and times have no characters that XML escapes.
  private static String element(Answer answer, String name) {
    Matcher element = Pattern.compile("<" + name + ">([^<]*)</").matcher(answer.body());
    return element.find() ? element.group(1).strip() : "";
  }

  private Issued ofContainer(Work work) {
    String token =
        platform.has(AGENT_TOKEN_FILE)
            ? platform.token(AGENT_TOKEN_FILE, work)
            : platform.variable(AGENT_TOKEN, "");
    work.redaction().add(token);
    Answer answer = platform.getDirectly(agent(), token, work);
    JsonNode json = answer.json();
    // EKS's agent explains a refusal in plain text.
    String reason =
        answer.status() >= 400 && !json.isObject()
            ? answer.body().lines().findFirst().orElse("")
            : json.path("message").asText(json.path("Message").asText(""));
    return issued(answer, name -> json.path(name).asText(""), "Token", reason);
  }

  URI agent() {
    return platform.has(AGENT_PATH)
        ? Platform.address(ECS_AGENT + platform.required(AGENT_PATH), AGENT_PATH)
        : Platform.address(platform.required(AGENT_URL), AGENT_URL);
  }

  private Issued issued(
      Answer answer, UnaryOperator<String> field, String tokenName, String reason) {
    var credential =
        new Credential(
            field.apply("AccessKeyId"), field.apply("SecretAccessKey"), field.apply(tokenName));
    boolean hasKeys = !credential.accessKey().isBlank() && !credential.secretKey().isBlank();
    if (answer.status() != 200 || !hasKeys) throw answer.refusal(reason);
    try {
      Instant expiry = Instant.parse(field.apply("Expiration"));
      return new Issued(credential, Duration.between(platform.time().instant(), expiry));
    } catch (DateTimeParseException _) {
      throw answer.refusal("its credentials have no valid Expiration");
    }
  }
}
