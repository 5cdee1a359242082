package io.skep.adapter.connector.email;

import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.subethamail.smtp.MessageContext;
import org.subethamail.smtp.MessageHandler;
import org.subethamail.smtp.RejectException;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.auth.LoginFailedException;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.smtp.server.Session;

/// SubEthaSMTP on loopback. It rejects recipients named `unknown`, and knows one user.
final class MailServer implements AutoCloseable {
  static final String PASSWORD = "password-1";

  final List<Mail> mails = new CopyOnWriteArrayList<>();
  final List<String> logins = new CopyOnWriteArrayList<>();

  /// What happens after a mail's last line.
  volatile Ending ending = Ending.ACCEPT;

  private final SMTPServer server;

  enum Ending {
    ACCEPT,
    DEFER,
    DISCONNECT
  }

  record Mail(String from, List<String> recipients, MimeMessage message, boolean hasUsedStartTls) {}

  MailServer(String address, UnaryOperator<SMTPServer.Builder> options) {
    var builder =
        SMTPServer.port(0)
            .bindAddress(InetAddress.ofLiteral(address))
            .hostName("mail.test")
            .insertReceivedHeaders(false)
            .messageHandlerFactory(Receiver::new)
            .authenticationHandlerFactory(
                new EasyAuthenticationHandlerFactory(
                    (user, password, _) -> {
                      logins.add(user);
                      if (!password.equals(PASSWORD)) throw new LoginFailedException();
                    }));
    server = options.apply(builder).build();
    server.start();
  }

  int port() {
    return server.getPortAllocated();
  }

  @Override
  public void close() {
    server.stop();
  }

  private final class Receiver implements MessageHandler {
    private final Session session;
    private final List<String> recipients = new ArrayList<>();
    private String from;

    Receiver(MessageContext context) {
      session = (Session) context;
    }

    @Override
    public void from(String address) {
      from = address;
    }

    @Override
    public void recipient(String address) throws RejectException {
      if (address.startsWith("unknown")) throw new RejectException(550, "No such user");
      recipients.add(address);
    }

    @Override
    public String data(InputStream data) throws RejectException, IOException {
      var content = new ByteArrayInputStream(data.readAllBytes());
      if (ending == Ending.DEFER) throw new RejectException(451, "Try later with " + PASSWORD);
      try {
        var message = new MimeMessage(null, content);
        mails.add(new Mail(from, recipients, message, session.isTLSStarted()));
      } catch (MessagingException e) {
        throw new IOException(e);
      }
      if (ending == Ending.DISCONNECT) session.getSocket().close();
      return null;
    }

    @Override
    public void done() {}
  }
}
