<?xml version="1.0" encoding="UTF-8"?>
<!-- One profile for each major version of the Kinesis Client Library. They cannot share a class path with each other or
     with the project, so this is no module: build.sh uses it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.sluice</groupId>
  <artifactId>sluice-kcl-workers</artifactId>
  <version>0</version>
  <packaging>pom</packaging>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>software.amazon.awssdk</groupId>
        <artifactId>bom</artifactId>
        <version>2.59.7</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>software.amazon.awssdk</groupId>
      <artifactId>arns</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-logging</groupId>
      <artifactId>commons-logging</artifactId>
      <!-- Later ones drop the stack traces of errors on their way to SLF4J. -->
      <version>1.2</version>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-simple</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>1</id>
      <dependencies>
        <dependency>
          <groupId>com.amazonaws</groupId>
          <artifactId>amazon-kinesis-client</artifactId>
          <version>1.15.3</version>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>2</id>
      <dependencies>
        <dependency>
          <groupId>software.amazon.kinesis</groupId>
          <artifactId>amazon-kinesis-client</artifactId>
          <version>2.7.2</version>
          <exclusions>
            <exclusion>
              <groupId>software.amazon.glue</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <id>3</id>
      <dependencies>
        <dependency>
          <groupId>software.amazon.kinesis</groupId>
          <artifactId>amazon-kinesis-client</artifactId>
          <version>3.6.0</version>
          <exclusions>
            <exclusion>
              <groupId>software.amazon.glue</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
