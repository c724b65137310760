<?xml version="1.0" encoding="UTF-8"?>
<!-- ElasticMQ stands in for AWS at the other end of a link. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.sluice</groupId>
  <artifactId>elasticmq</artifactId>
  <version>0</version>
  <dependencies>
    <dependency>
      <groupId>org.elasticmq</groupId>
      <artifactId>elasticmq-server_2.13</artifactId>
      <version>1.6.16</version>
    </dependency>
  </dependencies>
</project>
