#pragma once

#include <stdbool.h>

/// A PDF in progress, for one thread at a time. Lengths are points from the top left, and texts are plain UTF-8.
typedef struct pdf_canvas pdf_canvas;

typedef struct {
    double size;
    bool is_bold;
    bool aligns_right;
    /// From 0 for black to 1 for white.
    double grey;
    /// A longer text ends with an ellipsis.
    int line_limit;
} pdf_style;

typedef struct {
    double width;
    double height;
} pdf_size;

#pragma clang assume_nonnull begin

/// Starts a document. Any failure is reported by `pdf_close`.
pdf_canvas *pdf_open(const char *path, const char *title, pdf_size page);

/// Returns the size of a text that wraps at `width`.
pdf_size pdf_measure(pdf_canvas *canvas, const char *text, pdf_style style, double width);

/// Draws a text that wraps at `width`, and returns its size.
pdf_size pdf_text(pdf_canvas *canvas, const char *text, pdf_style style, double x, double y, double width);

void pdf_fill(pdf_canvas *canvas, double grey, double x, double y, pdf_size size);

void pdf_end_page(pdf_canvas *canvas);

/// Completes the file and frees the canvas. Returns a static description of the first failure, or NULL.
const char *_Nullable pdf_close(pdf_canvas *canvas);

#pragma clang assume_nonnull end
