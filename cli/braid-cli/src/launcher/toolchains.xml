<?xml version="1.0" encoding="UTF-8"?>
<!-- Makes Maven compile the command with the JDK that the ./braid launcher found, which may be newer than 25. -->
<toolchains>
  <toolchain>
    <type>jdk</type>
    <provides>
      <version>25</version>
    </provides>
    <configuration>
      <jdkHome>${env.JAVA_HOME}</jdkHome>
    </configuration>
  </toolchain>
</toolchains>
