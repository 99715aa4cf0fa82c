<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.ordinal</groupId>
    <artifactId>ordinal-parent</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ordinal-compatibility</artifactId>
  <name>Ordinal: compatibility</name>
  <description>Checks the build against releases (docs/upgrading.md) and documentation</description>

  <properties>
    <failsafe.forks>2</failsafe.forks>
  </properties>

  <dependencies>
    <!-- Only so that the packages are made first. -->
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-release</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- Programs find these two by their coordinates. -->
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-scheduler-kit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Everything that ./ordinal runs. -->
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-backup</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-cloud</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-ecs-cli</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-store-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-store-server</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-simulation</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-chaos-tests</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-bench</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>dev.ordinal</groupId>
      <artifactId>ordinal-experiment</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.github.siom79.japicmp</groupId>
      <artifactId>japicmp</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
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
