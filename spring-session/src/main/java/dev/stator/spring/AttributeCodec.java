package dev.stator.spring;

import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.convert.ConversionException;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.core.serializer.support.DeserializingConverter;
import org.springframework.core.serializer.support.SerializingConverter;

/** Converts between an attribute and its field, which has the serialized bytes in Base64. */
record AttributeCodec(ConversionService serializer) {
    private static final Logger LOG = LoggerFactory.getLogger(AttributeCodec.class);
    private static final TypeDescriptor OBJECT = TypeDescriptor.valueOf(Object.class);
    private static final TypeDescriptor BYTES = TypeDescriptor.valueOf(byte[].class);

    static ConversionService javaSerialization(@Nullable ClassLoader classes) {
        GenericConversionService service = new GenericConversionService();
        service.addConverter(Object.class, byte[].class, new SerializingConverter());
        service.addConverter(byte[].class, Object.class, new DeserializingConverter(classes));
        return service;
    }

    String encode(Object attribute) {
        return Base64.getEncoder().encodeToString((byte[]) serializer.convert(attribute, OBJECT, BYTES));
    }

    /** Encodes an attribute that a request has only read. A request must not fail for that. */
    Optional<String> encodeIfPossible(String name, Object attribute) {
        try {
            return Optional.of(encode(attribute));
        } catch (ConversionException e) {
            LOG.warn(
                    "An attribute of a session cannot be serialized, and is not saved. name={} cause={}",
                    name,
                    cause(e));
            return Optional.empty();
        }
    }

    /** Takes an unreadable attribute as absent. An error would fail each request of its user, even the logout. */
    Optional<Object> decode(String name, String field) {
        try {
            return Optional.ofNullable(serializer.convert(Base64.getDecoder().decode(field), BYTES, OBJECT));
        } catch (ConversionException | IllegalArgumentException e) {
            LOG.warn(
                    "An attribute of a session cannot be read, and counts as absent. name={} cause={}", name, cause(e));
            return Optional.empty();
        }
    }

    private static String cause(RuntimeException e) {
        return NestedExceptionUtils.getMostSpecificCause(e).toString();
    }
}
