<?xml version="1.0" encoding="UTF-8"?>
<!-- Not a module: jetcd runs with its own versions of gRPC, Netty and protobuf, as in a user's program. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.ordinal.lab</groupId>
  <artifactId>jetcd-checks</artifactId>
  <version>1</version>

  <dependencies>
    <dependency>
      <groupId>io.etcd</groupId>
      <artifactId>jetcd-core</artifactId>
      <version>0.8.7</version>
    </dependency>
  </dependencies>
</project>
