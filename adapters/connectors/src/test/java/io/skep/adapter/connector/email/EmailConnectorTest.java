package io.skep.adapter.connector.email;

import static io.skep.adapter.connector.job.WorkerRig.json;
import static io.skep.adapter.connector.setting.ConnectorSettings.EMAIL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.WorkerRig;
import io.skep.adapter.connector.setting.OptionalConnector;
import io.skep.domain.Certificates;
import io.skep.domain.Seeds;
import io.skep.domain.engine.ModelRules;
import io.skep.domain.engine.Tenants;
import io.skep.domain.engine.kernel.trace.TraceContext;
import io.skep.domain.engine.process.job.JobCommand;
import io.skep.domain.engine.process.job.JobCommand.CompleteJob;
import io.skep.domain.engine.process.job.JobCommand.FailJob;
import io.skep.port.out.CallSpan;
import jakarta.mail.BodyPart;
import jakarta.mail.Header;
import jakarta.mail.Multipart;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.subethamail.smtp.server.SMTPServer;

class EmailConnectorTest {
  private static final String HOST = "127.0.0.1";

  private static SSLContext usualTls;
  private static SSLContext tls;

  @AutoClose private WorkerRig rig = allowing("127.0.0.0/8");
  @AutoClose private MailServer server = new MailServer(HOST, security("TLS"));

  @BeforeAll
  static void trustTheServer(@TempDir Path directory) throws Exception {
    usualTls = SSLContext.getDefault();
    presentAndTrust(Certificates.make(directory, "mail"));
  }

  private static void presentAndTrust(Certificates certificate) throws Exception {
    char[] password = certificate.password().toCharArray();
    var store = KeyStore.getInstance(certificate.store().toFile(), password);
    var keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, password);
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    SSLContext.setDefault(tls);
  }

  @AfterAll
  static void restoreTrust() {
    SSLContext.setDefault(usualTls);
  }

  private static WorkerRig allowing(String host) {
    return new WorkerRig(false, List.of(), host, Set.of(OptionalConnector.EMAIL), "http://unused");
  }

  static UnaryOperator<SMTPServer.Builder> security(String protocol) {
    return builder ->
        switch (protocol) {
          case "TLS" -> builder.enableTLS().startTlsSocketFactory(tls);
          case "SSL" -> builder.serverSocketFactory(tls);
          default -> builder;
        };
  }

  private ObjectNode restart(String protocol) {
    server.close();
    server = new MailServer(HOST, security(protocol));
    ObjectNode input = input("{}");
    config(input).put("smtpCryptographicProtocol", protocol);
    return input;
  }

  private ObjectNode input(String fields) {
    ObjectNode input =
        json(
            """
            {'protocol': 'smtp', 'authentication': {'type': 'simple', 'username': 'ann', 'password': '%s'},
             'data': {'smtpActionDiscriminator': 'sendEmailSmtp',
               'smtpConfig': {'smtpHost': '127.0.0.1', 'smtpPort': %d, 'smtpCryptographicProtocol': 'TLS'},
               'smtpAction': {'from': 'shop@example.com', 'to': 'bob@example.com', 'subject': 'Hi',
                 'contentType': 'PLAIN', 'body': 'Hello'}}}"""
                .formatted(MailServer.PASSWORD, server.port()));
    action(input).setAll(json(fields));
    return input;
  }

  private static ObjectNode action(ObjectNode input) {
    return input.withObject("/data/smtpAction");
  }

  private static ObjectNode config(ObjectNode input) {
    return input.withObject("/data/smtpConfig");
  }

  private JobCommand run(ObjectNode input) {
    return rig.run(rig.job(EMAIL, input, json("{'resultVariable': 'r'}")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'to': null, 'cc': 'a@example.com'}",
        "{'subject': null}",
        "{'body': null}",
        "{'contentType': 'MULTIPART', 'htmlBody': 'a', 'body': null}"
      })
  void shouldTakeANullTextAsEmptyUnderTheRulesOf04(String fields) {
    rig.rules = ModelRules.RELEASE_0_4;

    assertTrue(send(input(fields)).path("sent").asBoolean());
  }

  private JsonNode send(ObjectNode input) {
    JobCommand outcome = run(input);
    return Trees.of(assertInstanceOf(CompleteJob.class, outcome, outcome::toString).variables())
        .path("r");
  }

  private static void assertFailure(JobCommand outcome, int retries, String code, String text) {
    FailJob failure = assertInstanceOf(FailJob.class, outcome);
    JsonNode error = Trees.of(failure.variables()).path("error");
    assertTrue(error.path("message").asText().contains(text), error::toString);
    assertEquals(code, error.path("code").asText(), error::toString);
    assertEquals(retries, failure.retries());
  }

  @Test
  void shouldRecordAClientSpan() {
    String parent = new TraceContext(1, 2, 3, 1, "").traceparent();

    rig.run(rig.job(EMAIL, input("{}"), json("{}").put("traceparent", parent)));

    assertEquals(
        List.of(new CallSpan.Request("SMTP", "smtp", HOST, server.port())),
        rig.spans.stream().map(CallSpan::request).toList());
  }

  @Test
  void shouldSendThroughStartTlsToAllRecipientsAndHideBcc() throws Exception {
    // given
    ObjectNode input =
        input(
            """
            {'from': 'Bücher Shop <shop@example.com>', 'to': 'bob@example.com, Eve <eve@bücher.example>',
             'cc': ['cy@example.com', null], 'bcc': 'dee@example.com', 'subject': 'Grüße 🙂',
             'body': 'Größe\\n.\\nend', 'headers': {'X-Order': 7, 'Reply-To': 'Jörg <j@example.com>'}}""");

    // when
    JsonNode result = send(input);

    // then
    MailServer.Mail mail = server.mails.getFirst();
    MimeMessage message = mail.message();
    assertTrue(mail.hasUsedStartTls());
    assertEquals(List.of("ann"), server.logins);
    assertEquals("shop@example.com", mail.from());
    assertEquals(
        List.of(
            "bob@example.com", "eve@xn--bcher-kva.example", "cy@example.com", "dee@example.com"),
        mail.recipients());
    assertNull(message.getHeader("Bcc"));
    assertEquals("Bücher Shop", ((InternetAddress) message.getFrom()[0]).getPersonal());
    assertEquals("Jörg", ((InternetAddress) message.getReplyTo()[0]).getPersonal());
    assertEquals("Grüße 🙂", message.getSubject());
    assertEquals("7", message.getHeader("X-Order", ","));
    assertEquals(List.of("Größe", ".", "end"), message.getContent().toString().lines().toList());
    assertTrue(message.getMessageID().endsWith("@example.com>"));
    assertEquals(
        json("{'subject': 'Grüße 🙂', 'sent': true}").put("messageId", message.getMessageID()),
        result);
  }

  @Test
  void shouldSendBothBodiesAndAttachDocumentsUnchanged() throws Exception {
    // given
    ObjectNode input = input("{'contentType': 'MULTIPART', 'htmlBody': '<b>Hello</b>'}");
    action(input)
        .putArray("attachments")
        .add(rig.document("one\ntwo", Tenants.DEFAULT))
        .add(
            json(
                """
                {'camunda.document.type': 'inline', 'name': 'März.eml', 'content': 'x',
                 'contentType': 'multipart/mixed'}"""));

    // when
    send(input);

    // then
    var mixed = (Multipart) server.mails.getFirst().message().getContent();
    var bodies = (Multipart) mixed.getBodyPart(0).getContent();
    assertEquals("Hello", bodies.getBodyPart(0).getContent());
    assertTrue(bodies.getBodyPart(1).isMimeType("text/html"));
    assertEquals("<b>Hello</b>", bodies.getBodyPart(1).getContent());
    BodyPart note = mixed.getBodyPart(1);
    assertEquals("note.txt", note.getFileName());
    assertEquals("one\ntwo", new String(note.getInputStream().readAllBytes(), UTF_8));
    assertEquals("März.eml", mixed.getBodyPart(2).getFileName());
    assertTrue(mixed.getBodyPart(2).isMimeType("application/octet-stream"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SSL", "NONE"})
  void shouldSendHtmlWithoutAuthenticationOver(String protocol) throws Exception {
    ObjectNode input = restart(protocol);
    input.set("authentication", json("{'type': 'noAuth'}"));
    action(input).put("contentType", "HTML").put("htmlBody", "<p>Hi");

    send(input);

    assertTrue(server.mails.getFirst().message().isMimeType("text/html"));
    assertEquals(List.of(), server.logins);
  }

  @Test
  void shouldSendNothingIfTheServerLacksStartTls() {
    ObjectNode input = restart("NONE");
    config(input).remove("smtpCryptographicProtocol");

    assertFailure(run(input), 2, "408", "STARTTLS is required");
    assertEquals(List.of(), server.logins);
    assertEquals(List.of(), server.mails);
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLS", "SSL"})
  void shouldRejectACertificateOfAnotherHostOver(String protocol, @TempDir Path directory)
      throws Exception {
    SSLContext ofThisHost = tls;
    presentAndTrust(Certificates.makeForHost(directory, "mail.example.com"));
    try {
      assertFailure(run(restart(protocol)), 2, "408", "No subject alternative names");
      assertEquals(List.of(), server.logins);
    } finally {
      tls = ofThisHost;
      SSLContext.setDefault(tls);
    }
  }

  @Test
  void shouldNotConnectToAHostThatIsNotAllowed() {
    rig.close();
    rig = allowing("127.0.0.2");

    assertFailure(run(input("{}")), 0, "HOST_NOT_ALLOWED", "allowedHosts");
    assertEquals(List.of(), server.logins);
  }

  @Test
  void shouldReportAWrongPassword() {
    ObjectNode input = input("{}");
    input.withObject("/authentication").put("password", "not-this-one");

    assertFailure(run(input), 0, "535", "it replied: 535");
  }

  @Test
  void shouldSendToNoRecipientIfOneIsRejected() {
    JobCommand outcome = run(input("{'cc': 'unknown@example.com'}"));

    assertFailure(outcome, 0, "550", "for unknown@example.com, but it replied: 550 No such user");
    assertEquals(List.of(), server.mails);
  }

  @Test
  void shouldWaitForADeferredMailAndMaskThePassword() {
    server.ending = MailServer.Ending.DEFER;

    assertFailure(run(input("{}")), 3, "451", "451 Try later with ***");
  }

  @Test
  void shouldNotRetryAMailThatTheServerReceivedWithoutConfirmingIt() {
    server.ending = MailServer.Ending.DISCONNECT;

    JobCommand outcome = run(input("{}"));

    assertFailure(outcome, 0, "408", "which it may have delivered");
    assertFailure(outcome, 0, "408", "The call was made and its outcome is unknown.");
    assertEquals(1, server.mails.size());
  }

  @Test
  void shouldNotRetryAnAcceptedMailIfItsResultCannotBeMapped() {
    ObjectNode headers =
        json("{'resultExpression': '=1'}").put("errorExpression", "=jobError(\"again\", {}, 2)");

    JobCommand outcome = rig.run(rig.job(EMAIL, input("{}"), headers));

    assertEquals(0, assertInstanceOf(FailJob.class, outcome).retries());
    assertTrue(outcome.toString().contains("returned status 250"), outcome::toString);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          `` | {'protocol': 'imap'} | only sends mail
          `` | {'protocol': 'pop3'} | only sends mail
          /data | {'smtpActionDiscriminator': 'listEmailsImap'} | sendEmailSmtp
          /authentication | {'password': ''} | authentication.password
          /data/smtpConfig | {'smtpPort': 70000} | 1 to 65535
          /data/smtpConfig | {'smtpHost': '127.0.0.1:25'} | without a port
          /data/smtpAction | {'to': 'bob'} | smtpAction.to
          /data/smtpAction | {'to': null, 'cc': 'a@example.com'} | smtpAction.to
          /data/smtpAction | {'subject': null} | smtpAction.subject
          /data/smtpAction | {'contentType': 'MULTIPART', 'htmlBody': 'a', 'body': null} | smtpAction.body
          /data/smtpAction | {'to': []} | has a recipient
          /data/smtpAction | {'to': 'bob@example.com\\r\\nBcc: eve@example.com'} | smtpAction.to
          /data/smtpAction | {'cc': 'team: a@example.com;'} | smtpAction.cc
          /data/smtpAction | {'from': 'a@example.com, b@example.com'} | one mail address
          /data/smtpAction | {'headers': {'bcc': 'eve@example.com'}} | the connector sets
          /data/smtpAction | {'headers': {'A: b\\r\\nC': 'd'}} | without spaces or colons
          /data/smtpAction | {'contentType': 'HTML'} | htmlBody
          /data/smtpAction | {'attachments': 'a.pdf'} | a document
          """)
  void shouldRaiseAnIncidentBeforeConnecting(String path, String fields, String text) {
    ObjectNode input = input("{}");
    input.withObject(path).setAll(json(fields));

    assertFailure(run(input), 0, "", text);
    assertEquals(List.of(), server.logins);
  }

  @Test
  void shouldKeepAnyTextWithinItsHeader() {
    ObjectNode input = restart("NONE");
    Seeds.of(
        25,
        random -> {
          // given
          String name = MimeUtility.encodeWord("é" + text(random), "UTF-8", "B");
          action(input).put("subject", text(random)).put("to", name + " <bob@example.com>");
          action(input).putObject("headers").put("X-Note", "a" + text(random));
          action(input)
              .putObject("attachments")
              .put("camunda.document.type", "inline")
              .put("content", "x")
              .put("name", text(random));

          // when
          send(input);

          // then
          MailServer.Mail mail = server.mails.getLast();
          assertEquals(List.of("bob@example.com"), mail.recipients());
          assertEquals(
              "[Content-Type, Date, From, MIME-Version, Message-ID, Subject, To, X-Note]",
              Collections.list(mail.message().getAllHeaders()).stream()
                  .map(Header::getName)
                  .sorted()
                  .toList()
                  .toString());
          BodyPart file = ((Multipart) mail.message().getContent()).getBodyPart(1);
          assertNull(file.getHeader("Bcc"));
          assertFalse(file.getFileName().contains("\n"));
          assertEquals("x", new String(file.getInputStream().readAllBytes(), UTF_8));
        });
  }

  private static String text(SplittableRandom random) {
    String[] pieces = {"\r\n", "\n", "\r", "\r\n.\r\n", "Bcc: e@example.com", "\"", "ü", " ", ";"};
    var text = new StringBuilder();
    for (int i = random.nextInt(12); i > 0; i--) text.append(pieces[random.nextInt(pieces.length)]);
    return text.toString();
  }
}
