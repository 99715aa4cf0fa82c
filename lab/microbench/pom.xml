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
  <artifactId>ordinal-microbench</artifactId>
  <name>Ordinal: microbenchmarks</name>
  <description>JMH benchmarks of hand-written code beside the library's way</description>

  <dependencies>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-journal</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-journal</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-store-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-bench</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.openjdk.jmh</groupId>
      <artifactId>jmh-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-consensus</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-proto</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <annotationProcessorPaths>
            <path>
              <groupId>org.openjdk.jmh</groupId>
              <artifactId>jmh-generator-annprocess</artifactId>
              <version>${jmh.version}</version>
            </path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <!-- The module has only tests. -->
        <artifactId>maven-install-plugin</artifactId>
        <configuration>
          <skip>true</skip>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
