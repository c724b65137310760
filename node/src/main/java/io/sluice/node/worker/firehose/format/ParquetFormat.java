package io.sluice.node.worker.firehose.format;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.ParquetOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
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

    private final MessageType schema;
    private final JsonRows rows;
    private final ParquetOptions options;

    /** What one more value in an array or a map can add: a decimal, and nulls in all other columns of its struct. */
    private final long elementBytes;

    public ParquetFormat(FormatConversion settings) {
        this.schema = HiveSchema.parse(settings.getSchemaConfiguration().getColumns());
        this.rows = new JsonRows(settings.getInputFormatConfiguration().getDeserializer());
        this.options = settings.getOutputFormatConfiguration().getSerializer().getParquetSerDe();
        long repeated = schema.getColumns().stream()
                .filter(column -> column.getMaxRepetitionLevel() > 0)
                .count();
        this.elementBytes = repeated == 0 ? 0 : HiveSchema.DECIMAL_BYTES + repeated / 2;
    }

    /** Counts commas, which needs no parser. */
    @Override
    public long growthMax(ByteString data) {
        long commas = 0;
        if (elementBytes > 0) {
            for (ByteString.ByteIterator bytes = data.iterator(); bytes.hasNext(); ) {
                commas += bytes.nextByte() == ',' ? 1 : 0;
            }
        }
        return commas * elementBytes;
    }

    @Override
    public Optional<byte[]> encode(List<UserRecord> records, BiConsumer<UserRecord, String> rejected)
            throws IOException {
        MemoryFile file = new MemoryFile();
        boolean empty = true;
        try (ParquetWriter<Consumer<RecordConsumer>> writer = open(file)) {
            for (UserRecord record : records) {
                try {
                    writer.write(rows.fields(RecordJson.object(record.data()), schema));
                    empty = false;
                } catch (BadRecord bad) {
                    rejected.accept(record, bad.reason());
                }
            }
        }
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
