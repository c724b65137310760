package io.sluice.node.worker.firehose.format;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.ParquetOptions;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.stream.StreamErrors;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.column.ParquetProperties;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.conf.PlainParquetConfiguration;
import org.apache.parquet.hadoop.ParquetWriter;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.OutputFile;
import org.apache.parquet.io.PositionOutputStream;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.MessageType;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON records as a file of Parquet. The methods that name Hadoop's {@code Configuration} are abstract in the
 * library but never called, and the node runs without that class.
 */
public final class ParquetFormat implements ObjectFormat {
    private static final long ROW_GROUP_BYTES = 8 << 20;

    /** By so much a row may exceed its record. A batch takes its first record whatever that needs. */
    private static final long GROWTH_BYTES_MAX = 16 << 20;

    /** Under the loose rules a row that is too large is no error, so it gets all the room that a node can spare. */
    private static final long LOOSE_GROWTH_BYTES_MAX = 48 << 20;

    private static final long REPORT_BYTES = 1 << 20;

    private final MessageType schema;
    private final JsonRows rows;
    private final ParquetOptions options;
    private final RecordRules rules;

    /** What the loose rules assume of each comma: a decimal, and nulls in all other columns of its struct. */
    private final long commaBytes;

    public ParquetFormat(FormatConversion settings, RecordRules rules) {
        this.schema = HiveSchema.parse(settings.getSchemaConfiguration().getColumns());
        this.rows = new JsonRows(schema, settings.getInputFormatConfiguration().getDeserializer(), rules);
        this.options = settings.getOutputFormatConfiguration().getSerializer().getParquetSerDe();
        this.rules = rules;
        long repeated = schema.getColumns().stream()
                .filter(column -> column.getMaxRepetitionLevel() > 0)
                .count();
        this.commaBytes = rules != RecordRules.LOOSE || repeated == 0 ? 0 : HiveSchema.DECIMAL_BYTES + repeated / 2;
    }

    @Override
    public boolean refusesWhole(ByteString data) {
        long commas = 0;
        if (commaBytes * data.size() > GROWTH_BYTES_MAX) {
            for (ByteString.ByteIterator bytes = data.iterator(); bytes.hasNext(); ) {
                commas += bytes.nextByte() == ',' ? 1 : 0;
            }
        }
        return commas * commaBytes > GROWTH_BYTES_MAX;
    }

    @Override
    public long convertedBytes(UserRecord record) {
        try {
            return convert(record).bytes();
        } catch (BadRecord | ApiFailure unfit) {
            return 0;
        }
    }

    private JsonRows.Row convert(UserRecord record) {
        boolean exact = rules != RecordRules.LOOSE;
        try {
            return rows.convert(
                    RecordJson.object(record.data()),
                    record.data().size() + (exact ? GROWTH_BYTES_MAX : LOOSE_GROWTH_BYTES_MAX));
        } catch (JsonRows.TooLarge e) {
            String reason = "The record's row is too large: it has too many values, or columns share a large one.";
            throw exact ? new BadRecord(reason) : StreamErrors.invalid(reason);
        }
    }

    @Override
    public Optional<byte[]> encode(
            List<UserRecord> records, BiConsumer<UserRecord, String> rejected, LongConsumer grown) throws IOException {
        MemoryFile file = new MemoryFile();
        boolean empty = true;
        long unreported = 0;
        // Closing a writer copies all that it holds, so one that has failed is left to the collector.
        ParquetWriter<Consumer<RecordConsumer>> writer = open(file);
        for (UserRecord record : records) {
            try {
                JsonRows.Row row = convert(record);
                writer.write(row.writer());
                empty = false;
                unreported += row.bytes();
            } catch (BadRecord bad) {
                rejected.accept(record, bad.reason());
            }
            if (unreported > REPORT_BYTES) {
                unreported = 0;
                grown.accept(writer.getDataSize());
            }
        }
        writer.close();
        return empty ? Optional.empty() : Optional.of(file.bytes.toByteString().toByteArray());
    }

    @Override
    public String extension() {
        return ".parquet";
    }

    private ParquetWriter<Consumer<RecordConsumer>> open(OutputFile file) throws IOException {
        return new WriterBuilder(file)
                .withConf(new PlainParquetConfiguration())
                .withCodecFactory(new ParquetCodecs())
                .withCompressionCodec(CompressionCodecName.valueOf(
                        options.getCompression().isEmpty() ? "SNAPPY" : options.getCompression()))
                .withDictionaryEncoding(options.getEnableDictionaryCompression())
                .withWriterVersion(
                        options.getWriterVersion().equals("V2")
                                ? ParquetProperties.WriterVersion.PARQUET_2_0
                                : ParquetProperties.WriterVersion.PARQUET_1_0)
                .withRowGroupSize(ROW_GROUP_BYTES)
                .build();
    }

    private final class WriterBuilder extends ParquetWriter.Builder<Consumer<RecordConsumer>, WriterBuilder> {
        WriterBuilder(OutputFile file) {
            super(file);
        }

        @Override
        protected WriterBuilder self() {
            return this;
        }

        @Override
        protected RowWriter getWriteSupport(ParquetConfiguration configuration) {
            return new RowWriter();
        }

        @Override
        @Deprecated
        protected RowWriter getWriteSupport(Configuration configuration) {
            return new RowWriter();
        }
    }

    private final class RowWriter extends WriteSupport<Consumer<RecordConsumer>> {
        private @Nullable RecordConsumer consumer;

        @Override
        public WriteContext init(ParquetConfiguration configuration) {
            return new WriteContext(schema, Map.of());
        }

        @Override
        @Deprecated
        public WriteContext init(Configuration configuration) {
            return new WriteContext(schema, Map.of());
        }

        @Override
        public void prepareForWrite(RecordConsumer given) {
            consumer = given;
        }

        @Override
        public void write(Consumer<RecordConsumer> row) {
            RecordConsumer out = Objects.requireNonNull(consumer);
            out.startMessage();
            row.accept(out);
            out.endMessage();
        }
    }

    private static final class MemoryFile extends PositionOutputStream implements OutputFile {
        private final ByteString.Output bytes = ByteString.newOutput();

        @Override
        public PositionOutputStream create(long blockSize) {
            return this;
        }

        @Override
        public PositionOutputStream createOrOverwrite(long blockSize) {
            return this;
        }

        @Override
        public boolean supportsBlockSize() {
            return false;
        }

        @Override
        public long defaultBlockSize() {
            return 0;
        }

        @Override
        public long getPos() {
            return bytes.size();
        }

        @Override
        public void write(int value) {
            bytes.write(value);
        }

        @Override
        public void write(byte[] array, int offset, int length) {
            bytes.write(array, offset, length);
        }
    }
}
