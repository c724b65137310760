package io.sluice.codegen;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Implements the interfaces that have {@link GenerateCodec}. */
@SupportedAnnotationTypes("io.sluice.codegen.GenerateCodec")
public final class CodecProcessor extends AbstractProcessor {
    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        for (TypeElement codec : ElementFilter.typesIn(round.getElementsAnnotatedWith(GenerateCodec.class))) {
            String name = "Generated" + codec.getSimpleName();
            try (Writer out = processingEnv
                    .getFiler()
                    .createSourceFile(codec.getEnclosingElement() + "." + name, codec)
                    .openWriter()) {
                out.write(new CodecSource(processingEnv, codec).text(name));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return false;
    }
}
