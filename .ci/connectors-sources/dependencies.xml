<?xml version="1.0" encoding="UTF-8"?>
<!-- The class path of CamundaRest.java. It is not a module of the build, and nothing of it is in the jar.
     The published POMs of all these Camunda artifacts declare Apache-2.0. Check that again for another version. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.skep</groupId>
  <artifactId>camunda-rest</artifactId>
  <version>0</version>
  <dependencies>
    <dependency>
      <groupId>io.camunda.connector</groupId>
      <artifactId>connector-http-json</artifactId>
      <version>8.8.7</version>
    </dependency>
    <dependency>
      <groupId>io.camunda.connector</groupId>
      <artifactId>connector-runtime-core</artifactId>
      <version>8.8.7</version>
    </dependency>
  </dependencies>
</project>
