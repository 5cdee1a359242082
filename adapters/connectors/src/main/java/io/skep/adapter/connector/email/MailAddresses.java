package io.skep.adapter.connector.email;

import com.fasterxml.jackson.databind.JsonNode;
import io.skep.adapter.connector.core.InputException;
import io.skep.adapter.connector.job.Input;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;
import java.io.UnsupportedEncodingException;
import java.net.IDN;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Reads mail addresses so that none can add a header or an SMTP command.
final class MailAddresses {
  private static final String EXPECTED =
      "mail addresses such as ann@example.com or Ann <ann@example.com>, in a list or with commas";
  private static final Pattern ADDRESS =
      Pattern.compile("[\\w!#$%&'*+/=?^`{|}~.-]+@[A-Za-z0-9.-]+");

  private MailAddresses() {}

  /// The addresses in a field: one, several with commas, or a list. None if it is not set.
  ///
  /// @throws InputException if one is invalid
  static InternetAddress[] of(Input input, String name) {
    var addresses = new ArrayList<InternetAddress>();
    JsonNode value = input.value(name);
    for (JsonNode item : value.isArray() ? value : List.of(value)) {
      if (item.isNull() || item.isMissingNode()) continue;
      String text = item.asText().strip();
      if (!item.isTextual() || !text.equals(MailComposer.oneLine(text)))
        throw input.wrong(name, EXPECTED);
      try {
        for (InternetAddress parsed : InternetAddress.parse(text, true))
          addresses.add(normalized(parsed));
      } catch (AddressException | UnsupportedEncodingException | IllegalArgumentException _) {
        throw input.wrong(name, EXPECTED);
      }
    }
    return addresses.toArray(InternetAddress[]::new);
  }

  private static InternetAddress normalized(InternetAddress parsed)
      throws AddressException, UnsupportedEncodingException {
    String given = parsed.getAddress();
    int domain = given.lastIndexOf('@') + 1;
    String address = given.substring(0, domain) + IDN.toASCII(given.substring(domain));
    if (!ADDRESS.matcher(address).matches()) throw new AddressException();
    // The parser decodes encoded words, which can contain line breaks.
    String name = parsed.getPersonal();
    return new InternetAddress(address, name == null ? null : MailComposer.oneLine(name), "UTF-8");
  }
}
