package io.skep.adapter.connector.email;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.core.Trees;
import io.skep.adapter.connector.job.Input;
import io.skep.adapter.connector.job.InputDocuments;
import io.skep.adapter.connector.job.LoadedDocument;
import jakarta.activation.DataHandler;
import jakarta.mail.Message.RecipientType;
import jakarta.mail.MessagingException;
import jakarta.mail.Part;
import jakarta.mail.Session;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimePart;
import jakarta.mail.internet.MimeUtility;
import jakarta.mail.internet.ParseException;
import jakarta.mail.util.ByteArrayDataSource;
import java.io.UnsupportedEncodingException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/// Builds the MIME message that the inputs under `data.smtpAction` describe.
final class MailComposer {
  private static final String CHARSET = "UTF-8";
  private static final String BINARY = "application/octet-stream";
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028\\u2029]+");

  /// They come from other inputs, or describe the message's structure.
  private static final Set<String> RESERVED_HEADERS =
      Set.of(
          "from",
          "to",
          "cc",
          "bcc",
          "subject",
          "mime-version",
          "content-type",
          "content-transfer-encoding");

  private MailComposer() {}

  /// The text with a space in place of each run of line breaks and other control characters.
  static String oneLine(String text) {
    return CONTROL.matcher(text).replaceAll(" ");
  }

  /// The complete message. Attachments are loaded only if all other inputs are valid.
  ///
  /// @param refusesNull whether a null `to`, `subject` or `body` is invalid, instead of empty
  /// @throws InputException if an input is missing or invalid
  static MimeMessage compose(
      Session session, Input given, InputDocuments documents, boolean refusesNull) {
    Input action = refusesNull ? given : withoutNullTexts(given);
    InternetAddress[] from = MailAddresses.of(action, "from");
    if (from.length != 1) throw action.wrong("from", "one mail address");
    String sender = from[0].getAddress();
    String id = "<" + UUID.randomUUID() + sender.substring(sender.indexOf('@')) + ">";
    var message =
        new MimeMessage(session) {
          // The library's own ID would reveal this machine's name and user.
          @Override
          protected void updateMessageID() throws MessagingException {
            if (getMessageID() == null) setHeader("Message-ID", id);
          }
        };
    try {
      // Otherwise only the copies would be sent.
      if (action.value("to").isNull()) throw action.wrong("to", "a mail address");
      message.setFrom(from[0]);
      message.setRecipients(RecipientType.TO, MailAddresses.of(action, "to"));
      message.setRecipients(RecipientType.CC, MailAddresses.of(action, "cc"));
      message.setRecipients(RecipientType.BCC, MailAddresses.of(action, "bcc"));
      if (message.getAllRecipients() == null)
        throw action.wrong("to", "set, unless 'cc' or 'bcc' has a recipient");
      message.setSubject(oneLine(action.notNull("subject")), CHARSET);
      Input headers = action.context("headers");
      for (var header : headers.fields().properties()) addHeader(message, headers, header.getKey());
      setBody(message, action);
      attach(message, action, documents.loadAll(action, "attachments"));
      message.saveChanges();
      return message;
    } catch (MessagingException | UnsupportedEncodingException e) {
      throw new InputException("Expected inputs that form a valid mail, but: " + e.getMessage());
    }
  }

  private static Input withoutNullTexts(Input action) {
    ObjectNode fields = Trees.object().setAll(action.fields());
    for (String name : List.of("to", "subject", "body"))
      if (action.value(name).isNull()) fields.remove(name);
    return new Input(action.path(), fields);
  }

  private static void attach(MimeMessage message, Input action, List<LoadedDocument> documents)
      throws MessagingException {
    if (documents.isEmpty()) return;
    var body = new MimeBodyPart();
    setBody(body, action);
    var mixed = new MimeMultipart(body);
    for (LoadedDocument document : documents) mixed.addBodyPart(attachment(document));
    message.setContent(mixed);
  }

  private static void addHeader(MimeMessage message, Input headers, String name)
      throws MessagingException, UnsupportedEncodingException {
    if (!name.matches("[!-9;-~]{1,76}"))
      throw new InputException(
          "Expected the names in '%s' to be ASCII without spaces or colons, but one is not"
              .formatted(headers.path().substring(0, headers.path().length() - 1)));
    if (RESERVED_HEADERS.contains(name.toLowerCase(Locale.ROOT)))
      throw headers.wrong(name, "left out, because the connector sets this header");
    if (!headers.has(name)) return;
    if (name.equalsIgnoreCase("Reply-To")) {
      message.setReplyTo(MailAddresses.of(headers, name));
      return;
    }
    String value = MimeUtility.encodeText(oneLine(headers.text(name)), CHARSET, null);
    message.setHeader(name, MimeUtility.fold(name.length() + 2, value));
  }

  private static void setBody(MimePart part, Input action) throws MessagingException {
    switch (action.choice("contentType", "PLAIN", "PLAIN", "HTML", "MULTIPART")) {
      case "PLAIN" -> {
        if (!action.has("body") && action.has("htmlBody"))
          throw action.wrong("contentType", "HTML for a mail that has only an 'htmlBody'");
        part.setText(action.notNull("body"), CHARSET);
      }
      case "HTML" -> part.setText(action.required("htmlBody"), CHARSET, "html");
      default -> {
        var plain = new MimeBodyPart();
        plain.setText(action.notNull("body"), CHARSET);
        var html = new MimeBodyPart();
        html.setText(action.required("htmlBody"), CHARSET, "html");
        part.setContent(new MimeMultipart("alternative", plain, html));
      }
    }
  }

  private static MimeBodyPart attachment(LoadedDocument document) throws MessagingException {
    var part = new MimeBodyPart();
    part.setDataHandler(
        new DataHandler(new ByteArrayDataSource(document.content(), typeOf(document))));
    // Any other encoding changes the line ends of a text file.
    part.setHeader("Content-Transfer-Encoding", "base64");
    part.setDisposition(Part.ATTACHMENT);
    part.setFileName(oneLine(document.fileName()));
    return part;
  }

  /// MIME forbids Base64 for composite types, so those are attached as plain bytes.
  private static String typeOf(LoadedDocument document) {
    try {
      var type = new ContentType(document.contentType());
      if (type.match("multipart/*") || type.match("message/*")) return BINARY;
      if (type.match("text/*") && type.getParameter("charset") == null)
        type.setParameter("charset", CHARSET);
      return type.toString();
    } catch (ParseException _) {
      return BINARY;
    }
  }
}
