<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.skep</groupId>
    <artifactId>skep-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>ports-in</artifactId>
  <name>Skep :: ports-in</name>
  <description>What Skep offers</description>

  <dependencies>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>ports-out</artifactId>
    </dependency>
    <!-- For the modules that implement or call these ports. -->
    <dependency>
      <groupId>jakarta.inject</groupId>
      <artifactId>jakarta.inject-api</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.dagger</groupId>
      <artifactId>dagger</artifactId>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>domain</artifactId>
      <type>test-jar</type>
    </dependency>
    <dependency>
      <groupId>io.skep</groupId>
      <artifactId>ports-out</artifactId>
      <type>test-jar</type>
    </dependency>
  </dependencies>
</project>
