<?xml version="1.0" encoding="UTF-8"?>
<!-- Only fetches the class path of BinderConsumer, whose versions do not converge with the project's. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.sluice</groupId>
  <artifactId>binder-consumer</artifactId>
  <version>0</version>

  <dependencies>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-stream-binder-kinesis</artifactId>
      <version>4.0.4</version>
    </dependency>
  </dependencies>
</project>
