package dev.braid.cli.otlp;

import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.logs.LogRecordProcessor;
import io.opentelemetry.sdk.logs.ReadWriteLogRecord;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import java.util.Collection;

/** Counts created and delivered log records. */
final class LogCounters {

    private LogCounters() {}

    /** Counts created records. */
    record Processor(DeliveryCounter delivery) implements LogRecordProcessor {

        @Override
        public void onEmit(Context context, ReadWriteLogRecord log) {
            delivery.countCreated();
        }
    }

    /** Counts delivered records. */
    record Exporter(LogRecordExporter exporter, DeliveryCounter delivery) implements LogRecordExporter {

        @Override
        public CompletableResultCode export(Collection<LogRecordData> logs) {
            return delivery.countExport(logs.size(), exporter.export(logs));
        }

        @Override
        public CompletableResultCode flush() {
            return exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return exporter.shutdown();
        }
    }
}
