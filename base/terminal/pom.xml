<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordinal</groupId>
    <artifactId>ordinal-parent</artifactId>
    <version>0.10.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ordinal-terminal</artifactId>
  <name>Ordinal: terminal</name>
  <description>How every program of ./ordinal reads its words and tells what it could not do</description>

  <dependencies>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-common</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <!-- Only the programs that read JSON need it. -->
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
      <!-- Whoever writes a scheduler of his own chooses where its log goes. -->
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
