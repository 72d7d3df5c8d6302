package dev.braid.internal.flight;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import jdk.jfr.Description;
import jdk.jfr.Label;
import jdk.jfr.MetadataDefinition;
import jdk.jfr.Name;
import jdk.jfr.Relational;

/** Marks the field that links the events of one run, for tools that support {@link Relational} fields. */
@MetadataDefinition
@Relational
@Name("dev.braid.RunId")
@Label("Run Id")
@Description("Links a run to its task and stuck task events")
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
@interface RunId {}
