<process-application xmlns="http://www.camunda.org/schema/1.0/ProcessApplication">
  <process-archive>
    <properties>
      <property name="resourceRootPath">classpath:operaton/</property>
    </properties>
  </process-archive>
</process-application>
