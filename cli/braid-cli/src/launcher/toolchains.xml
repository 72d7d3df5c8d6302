<?xml version="1.0" encoding="UTF-8"?>
<!-- For builds by ../../../../braid: the JDK that it has found, which is 25 or newer, compiles the command too. -->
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
