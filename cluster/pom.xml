<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordinal</groupId>
    <artifactId>ordinal-parent</artifactId>
    <version>0.10.0-SNAPSHOT</version>
    <relativePath>../pom.xml</relativePath>
  </parent>
  <artifactId>ordinal-cluster-modules</artifactId>
  <packaging>pom</packaging>
  <name>Ordinal: beyond the store</name>
  <description>The cluster half, and the laboratory and packaging modules that need it</description>

  <profiles>
    <profile>
      <id>all</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <modules>
        <module>model</module>
        <module>engine</module>
        <module>demo</module>
        <module>api</module>
        <module>manager</module>
        <module>agent</module>
        <module>schedulers</module>
        <module>../packaging/scheduler-kit</module>
        <module>testkit</module>
        <module>console</module>
        <module>node</module>
        <module>cloud</module>
        <module>ecs-cli</module>
        <module>extension</module>
        <module>replay</module>
        <module>../lab/browser</module>
        <module>../lab/experiment</module>
        <module>../packaging/distribution</module>
        <module>../lab/integration</module>
      </modules>
    </profile>
    <profile>
      <!-- A profile cannot remove modules, but naming it switches off the default profile of its POM. -->
      <id>store</id>
    </profile>
  </profiles>
</project>
