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
  <artifactId>ordinal-packaging-modules</artifactId>
  <packaging>pom</packaging>
  <name>Ordinal: packages beyond the store</name>
  <description>The packages that -Ppackages makes beside that of the store</description>

  <profiles>
    <profile>
      <id>all</id>
      <activation>
        <activeByDefault>true</activeByDefault>
      </activation>
      <modules>
        <module>client-shaded</module>
        <module>lab</module>
        <module>release</module>
      </modules>
    </profile>
    <profile>
      <!-- As in cluster/pom.xml: with it, -Ppackages makes only the store's archive. -->
      <id>store</id>
    </profile>
  </profiles>
</project>
