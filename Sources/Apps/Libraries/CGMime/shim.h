#pragma once
#include <gmime/gmime.h>

// Swift cannot see GObject's macros, so each cast has a function. A checked cast returns NULL for another type.

static inline GMimeObject *as_object(void *object) { return object; }
static inline GMimePart *as_part(void *object) { return GMIME_IS_PART(object) ? object : NULL; }
static inline GMimeMultipart *as_multipart(void *object) { return GMIME_IS_MULTIPART(object) ? object : NULL; }
static inline GMimeMessagePart *as_message_part(void *object) { return GMIME_IS_MESSAGE_PART(object) ? object : NULL; }
static inline InternetAddressGroup *as_group(void *object) { return INTERNET_ADDRESS_IS_GROUP(object) ? object : NULL; }

static inline InternetAddressMailbox *as_mailbox(void *object) {
    return INTERNET_ADDRESS_IS_MAILBOX(object) ? object : NULL;
}

static inline void release_borrowed_array(gpointer array) { g_byte_array_free(array, FALSE); }

// A stream of fixed length on the caller's memory, which must outlive it. GMime's own constructor would copy.
static inline GMimeStream *borrowing_stream(const void *bytes, size_t count) {
    GByteArray *array = g_byte_array_new_take((guint8 *)bytes, count);
    GMimeStream *stream = g_mime_stream_mem_new_with_byte_array(array);
    g_mime_stream_mem_set_owner(GMIME_STREAM_MEM(stream), FALSE);
    g_mime_stream_set_bounds(stream, 0, count);
    g_object_set_data_full(G_OBJECT(stream), "array", array, release_borrowed_array);
    return stream;
}
