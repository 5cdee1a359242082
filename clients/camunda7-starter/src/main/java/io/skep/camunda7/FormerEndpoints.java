package io.skep.camunda7;

import io.skep.camunda7.api.UnsupportedCallException;
import io.skep.camunda7.api.Vendor;
import io.skep.spring.client.SkepClient;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.core.env.Environment;

/// Answers with 501 and advice where the application served the engine's REST API and web
/// applications. Only a servlet application may load this class.
final class FormerEndpoints extends HttpServlet {
  static final String JERSEY_PATH = "spring.jersey.application-path";
  private static final long serialVersionUID = 1;

  /// Returns the servlet's registration, which is disabled if the application had no such paths.
  ///
  /// @param configurations the names of the auto-configurations on the class path
  /// @param servesJersey whether the application has Jersey resources that may use the path
  static ServletRegistrationBean<FormerEndpoints> registration(
      Vendor vendor, Environment environment, List<String> configurations, boolean servesJersey) {
    var paths = new ArrayList<String>();
    if (!servesJersey && has(configurations, vendor, "rest")) {
      String path = pathOf(environment, JERSEY_PATH, "engine-rest");
      if (!path.isEmpty()) paths.add(path + "/*");
    }
    if (has(configurations, vendor, "webapp")) {
      String property = vendor.propertyPrefix() + "webapp.application-path";
      String path =
          pathOf(environment, property, vendor == Vendor.OPERATON ? "operaton" : "camunda");
      // At the root, the application may have its own pages there by now.
      if (!path.isEmpty()) paths.add(path + "/app/*");
    }
    var registration =
        new ServletRegistrationBean<>(new FormerEndpoints(), false, paths.toArray(String[]::new));
    registration.setEnabled(!paths.isEmpty());
    return registration;
  }

  private static boolean has(List<String> configurations, Vendor vendor, String starter) {
    String prefix = vendor.className("spring.boot.starter." + starter + ".");
    return configurations.stream().anyMatch(each -> each.startsWith(prefix));
  }

  /// Returns `/PATH`, or an empty text for the root.
  private static String pathOf(Environment environment, String property, String otherwise) {
    String path = environment.getProperty(property, otherwise).replaceAll("^/+|[/*]+$", "");
    return path.isEmpty() ? "" : "/" + path;
  }

  @Override
  protected void service(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    var failure =
        new UnsupportedCallException(
            "Serving the engine's REST API or web applications from the application",
            "Use the cluster's /engine-rest and console. In a test, TestEngine.address() returns their address.");
    response.setStatus(HttpServletResponse.SC_NOT_IMPLEMENTED);
    response.setContentType("application/json");
    Map<String, String> body =
        Map.of(
            "type",
            failure.getClass().getSimpleName(),
            "message",
            String.valueOf(failure.getMessage()));
    response.getWriter().write(SkepClient.json().writeValueAsString(body));
  }
}
