<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordinal</groupId>
    <artifactId>ordinal-parent</artifactId>
    <version>0.10.0-SNAPSHOT</version>
  </parent>
  <artifactId>ordinal-placer</artifactId>
  <name>Ordinal: placer</name>
  <description>The pure planner that the leader hosts</description>

  <dependencies>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-journal</artifactId>
    </dependency>
  </dependencies>
</project>
