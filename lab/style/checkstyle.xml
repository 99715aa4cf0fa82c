<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The size limits of CONTRIBUTING.md. There is no suppressions file: a limit with exceptions is not a limit. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <module name="FileLength">
    <property name="max" value="600"/>
  </module>
  <!-- Main sources have a lower limit than tests. -->
  <module name="FileLength">
    <property name="id" value="MainFileLength"/>
    <property name="max" value="500"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="MainFileLength"/>
    <property name="files" value="/src/test/java/"/>
  </module>
  <module name="RegexpSingleline">
    <property name="id" value="UnreservedPort"/>
    <property name="format" value="Ports(\.|::)isFree"/>
    <property name="message" value="another test may take this port; reserve it with Ports.free or Ports.consecutive"/>
  </module>
  <module name="SuppressionSingleFilter">
    <property name="id" value="UnreservedPort"/>
    <property name="files" value="/src/main/java/"/>
  </module>
  <module name="LineLength">
    <property name="max" value="100"/>
    <property name="fileExtensions" value="java"/>
    <property name="ignorePattern" value="^(package|import) "/>
  </module>
  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="5"/>
      <property name="tokens" value="METHOD_DEF"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="6"/>
      <property name="tokens" value="CTOR_DEF"/>
      <!-- The former canonical constructor of a record: compiled programs call it. -->
      <property name="ignoreAnnotatedBy" value="Released"/>
    </module>
    <module name="NestedIfDepth">
      <property name="max" value="2"/>
    </module>
    <module name="NestedForDepth">
      <property name="max" value="2"/>
    </module>
    <module name="NestedTryDepth">
      <property name="max" value="1"/>
    </module>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="NeedBraces"/>
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="IllegalType">
      <property name="illegalClassNames" value="java.util.Hashtable, java.util.Vector, java.util.Stack"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="TestDefaults"/>
      <property name="format" value="\bsetDefault(Timeout|Poll\w+)\("/>
      <property name="message" value="this would change later tests too; use await().atMost(...)"/>
    </module>
    <module name="SuppressionXpathSingleFilter">
      <property name="id" value="TestDefaults"/>
      <property name="files" value="TestDefaults\.java"/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="format" value="\b(TODO|FIXME|XXX|HACK)\b"/>
      <property name="message" value="finish it, or write it in the issue"/>
    </module>
  </module>
</module>
