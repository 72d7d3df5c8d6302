<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.braid</groupId>
    <artifactId>braid-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>

  <artifactId>braid-view</artifactId>
  <name>Braid View</name>
  <description>HTML reports, a live dashboard, terminal progress and trace files for Braid runs</description>

  <properties>
    <uplot.version>1.6.30</uplot.version>
    <javadoc.modules>dev.braid.view</javadoc.modules>
    <osgi.imports>org.jspecify.*;resolution:=optional, com.fasterxml.jackson.*;version="[${jackson.oldest},3)"</osgi.imports>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.braid</groupId>
      <artifactId>braid-core</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <!-- The files of uPlot are copied into this jar below. It is declared here so that it appears in the bill of materials. -->
      <groupId>org.webjars.npm</groupId>
      <artifactId>uplot</artifactId>
      <version>${uplot.version}</version>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- Copies the uPlot chart library and its license into this jar, so that users do not need the WebJar. -->
            <id>charts</id>
            <phase>process-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <version>${uplot.version}</version>
                  <includes>**/uPlot.iife.min.js,**/uPlot.min.css</includes>
                  <outputDirectory>${project.build.outputDirectory}/dev/braid/view/internal/page</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.webjars.npm</groupId>
                  <artifactId>uplot</artifactId>
                  <version>${uplot.version}</version>
                  <includes>**/LICENSE</includes>
                  <outputDirectory>${project.build.outputDirectory}/META-INF/uplot</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>checks</id>
      <activation>
        <property>
          <name>!only</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>dev.braid</groupId>
          <artifactId>braid-core</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.braid</groupId>
          <artifactId>braid-test</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.braid</groupId>
          <artifactId>braid-fixtures</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.braid</groupId>
          <artifactId>braid-micrometer</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.braid</groupId>
          <artifactId>braid-opentelemetry</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-sdk-testing</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit-junit5</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
