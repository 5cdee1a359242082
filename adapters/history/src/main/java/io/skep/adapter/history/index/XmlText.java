package io.skep.adapter.history.index;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.nio.charset.Charset;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;

/// Decodes an XML file by its byte order mark or its declaration.
final class XmlText {
  private static final Pattern DECLARED =
      Pattern.compile("\\A(<\\?xml\\s[^>]*?encoding\\s*=\\s*[\"'])[^\"']*");

  private XmlText() {}

  /// Returns the file's text without a byte order mark. The text is served as UTF-8, so any other
  /// encoding declaration is changed to UTF-8. A client can then save and redeploy the file.
  static String of(byte[] file) {
    Charset charset = charsetOf(file);
    String text = new String(file, charset);
    if (text.startsWith("\uFEFF")) text = text.substring(1);
    return charset.equals(UTF_8) ? text : DECLARED.matcher(text).replaceFirst("$1UTF-8");
  }

  private static Charset charsetOf(byte[] file) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    try {
      // A new reader has read the declaration and no more.
      String name = factory.createXMLStreamReader(new ByteArrayInputStream(file)).getEncoding();
      return name == null ? UTF_8 : Charset.forName(name, UTF_8);
    } catch (XMLStreamException e) {
      // The engine has accepted the file, so decode it on a best-effort basis.
      return UTF_8;
    }
  }
}
