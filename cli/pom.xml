<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.braid</groupId>
    <artifactId>braid-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>braid-cli-parent</artifactId>
  <packaging>pom</packaging>
  <name>Braid command: parent</name>
  <description>The build settings that the modules of the braid command share</description>

  <!-- The root POM adds braid-dist for the slow tier and for -Donly=dist. -->
  <modules>
    <module>braid-cli</module>
    <module>braid-cli-otlp</module>
    <module>braid-cli-cluster</module>
  </modules>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>3.7.0</version>
          <!-- Runs the *IT classes, which test the command's launcher in real processes. -->
          <executions>
            <execution>
              <goals>
                <goal>integration-test</goal>
                <goal>verify</goal>
              </goals>
              <configuration>
                <classesDirectory>${project.build.outputDirectory}</classesDirectory>
                <useModulePath>false</useModulePath>
                <argLine>${test.jvm.flags}</argLine>
                <!-- If CI is set, the command prints progress lines, which would break the tests that compare its output. -->
                <excludedEnvironmentVariables>CI</excludedEnvironmentVariables>
                <groups>${test.tags}</groups>
                <redirectTestOutputToFile>${test.quiet}</redirectTestOutputToFile>
                <statelessTestsetInfoReporter>
                  <disable>${test.quiet}</disable>
                </statelessTestsetInfoReporter>
                <trimStackTrace>false</trimStackTrace>
                <systemPropertyVariables>
                  <braid.seed.base>${braid.seed.base}</braid.seed.base>
                  <braid.launcher>${checkout.directory}/braid</braid.launcher>
                </systemPropertyVariables>
                <properties>
                  <configurationParameters>${junit.parameters}</configurationParameters>
                </properties>
              </configuration>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
