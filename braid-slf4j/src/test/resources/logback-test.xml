<?xml version="1.0" encoding="UTF-8"?>
<!-- Tests add their own appenders. By default, Logback would also write to the stream through which Surefire reports to Maven. -->
<configuration>
  <root level="DEBUG"/>
</configuration>
