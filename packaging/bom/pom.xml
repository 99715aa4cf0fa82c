<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <!-- No parent: whoever imports this gets the versions of Ordinal, and nobody else's. -->
  <groupId>dev.ordinal</groupId>
  <artifactId>ordinal-bom</artifactId>
  <version>0.10.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>Ordinal: versions</name>
  <description>The versions of Ordinal's libraries, for programs that use several</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.ordinal</groupId>
        <artifactId>ordinal-client-shaded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordinal</groupId>
        <artifactId>ordinal-client</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordinal</groupId>
        <artifactId>ordinal-schedulers</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordinal</groupId>
        <artifactId>ordinal-scheduler-kit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordinal</groupId>
        <artifactId>ordinal-store-embedded</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.ordinal</groupId>
        <artifactId>ordinal-testkit</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>
</project>
