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
  <artifactId>ordinal-scheduler-kit</artifactId>
  <name>Ordinal: scheduler kit</name>
  <description>The name by which other projects depend on the kit, which is part of ordinal-cluster-engine</description>

  <dependencies>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-cluster-engine</artifactId>
    </dependency>
  </dependencies>

  <build>
    <!-- No classes: the usual folder may still have the classes of an older checkout, when this module had some. -->
    <outputDirectory>${project.build.directory}/nothing</outputDirectory>
  </build>
</project>
