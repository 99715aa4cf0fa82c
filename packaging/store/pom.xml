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
  <artifactId>ordinal-store</artifactId>
  <packaging>pom</packaging>
  <name>Ordinal: archive of the store</name>
  <description>The server, the command line, the console, backup, the webhook and the demo, without the cluster manager</description>

  <properties>
    <package.version>${project.version}</package.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-backup</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-store-server</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <ant antfile="${project.basedir}/../release/packages.xml" target="archive" inheritRefs="true">
                  <property name="name" value="ordinal-store-${package.version}"/>
                </ant>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
