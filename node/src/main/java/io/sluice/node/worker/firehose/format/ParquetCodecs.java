package io.sluice.node.worker.firehose.format;

import io.airlift.compress.snappy.SnappyCompressor;
import java.io.IOException;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.compression.CompressionCodecFactory;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;

/** Compresses the pages of Parquet. The library's own codecs need Hadoop and native code. */
final class ParquetCodecs implements CompressionCodecFactory {
    @Override
    public BytesInputCompressor getCompressor(CompressionCodecName name) {
        return new PageCompressor(name);
    }

    @Override
    public BytesInputDecompressor getDecompressor(CompressionCodecName name) {
        throw new IllegalStateException("a node reads no Parquet");
    }

    @Override
    public void release() {}

    private static final class PageCompressor implements BytesInputCompressor {
        private final CompressionCodecName name;
        private final SnappyCompressor snappy = new SnappyCompressor();

        PageCompressor(CompressionCodecName name) {
            this.name = name;
        }

        @Override
        public BytesInput compress(BytesInput page) throws IOException {
            if (name == CompressionCodecName.UNCOMPRESSED) {
                return page;
            }
            byte[] plain = page.toInputStream().readAllBytes();
            if (name == CompressionCodecName.GZIP) {
                return BytesInput.from(PlainFormat.Compression.GZIP.apply(plain));
            }
            byte[] packed = new byte[snappy.maxCompressedLength(plain.length)];
            return BytesInput.from(packed, 0, snappy.compress(plain, 0, plain.length, packed, 0, packed.length));
        }

        @Override
        public CompressionCodecName getCodecName() {
            return name;
        }

        @Override
        public void release() {}
    }
}
