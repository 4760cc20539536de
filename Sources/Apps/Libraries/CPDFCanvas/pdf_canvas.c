#include "pdf_canvas.h"

#include <cairo-pdf.h>
#include <pango/pangocairo.h>

struct pdf_canvas {
    cairo_surface_t *surface;
    cairo_t *cairo;
    PangoLayout *layout;
    PangoFontDescription *font;
};

pdf_canvas *pdf_open(const char *path, const char *title, pdf_size page) {
    pdf_canvas *canvas = g_new(pdf_canvas, 1);
    canvas->surface = cairo_pdf_surface_create(path, page.width, page.height);
    cairo_pdf_surface_set_metadata(canvas->surface, CAIRO_PDF_METADATA_TITLE, title);
    cairo_pdf_surface_set_metadata(canvas->surface, CAIRO_PDF_METADATA_CREATOR, "Tandem");
    canvas->cairo = cairo_create(canvas->surface);
    // The default font map belongs to a thread, and would hold its cache for as long as that thread lives.
    PangoFontMap *fonts = pango_cairo_font_map_new();
    PangoContext *context = pango_font_map_create_context(fonts);
    pango_cairo_update_context(canvas->cairo, context);
    pango_context_set_round_glyph_positions(context, FALSE);
    canvas->layout = pango_layout_new(context);
    g_object_unref(context);
    g_object_unref(fonts);
    pango_layout_set_wrap(canvas->layout, PANGO_WRAP_WORD_CHAR);
    pango_layout_set_ellipsize(canvas->layout, PANGO_ELLIPSIZE_END);
    // A right-to-left name keeps its column's alignment.
    pango_layout_set_auto_dir(canvas->layout, FALSE);
    // A hyphen at a line break would look like a part of an id.
    PangoAttrList *attributes = pango_attr_list_new();
    pango_attr_list_insert(attributes, pango_attr_insert_hyphens_new(FALSE));
    pango_layout_set_attributes(canvas->layout, attributes);
    pango_attr_list_unref(attributes);
    canvas->font = pango_font_description_from_string("Noto Sans");
    return canvas;
}

pdf_size pdf_measure(pdf_canvas *canvas, const char *text, pdf_style style, double width) {
    pango_font_description_set_absolute_size(canvas->font, style.size * PANGO_SCALE);
    pango_font_description_set_weight(canvas->font, style.is_bold ? PANGO_WEIGHT_BOLD : PANGO_WEIGHT_NORMAL);
    pango_layout_set_font_description(canvas->layout, canvas->font);
    pango_layout_set_alignment(canvas->layout, style.aligns_right ? PANGO_ALIGN_RIGHT : PANGO_ALIGN_LEFT);
    pango_layout_set_width(canvas->layout, pango_units_from_double(width));
    pango_layout_set_height(canvas->layout, -style.line_limit);
    pango_layout_set_text(canvas->layout, text, -1);
    int used_width, used_height;
    pango_layout_get_size(canvas->layout, &used_width, &used_height);
    return (pdf_size){pango_units_to_double(used_width), pango_units_to_double(used_height)};
}

pdf_size pdf_text(pdf_canvas *canvas, const char *text, pdf_style style, double x, double y, double width) {
    pdf_size size = pdf_measure(canvas, text, style, width);
    cairo_set_source_rgb(canvas->cairo, style.grey, style.grey, style.grey);
    cairo_move_to(canvas->cairo, x, y);
    pango_cairo_show_layout(canvas->cairo, canvas->layout);
    return size;
}

void pdf_fill(pdf_canvas *canvas, double grey, double x, double y, pdf_size size) {
    cairo_set_source_rgb(canvas->cairo, grey, grey, grey);
    cairo_rectangle(canvas->cairo, x, y, size.width, size.height);
    cairo_fill(canvas->cairo);
}

void pdf_end_page(pdf_canvas *canvas) { cairo_show_page(canvas->cairo); }

const char *pdf_close(pdf_canvas *canvas) {
    cairo_status_t status = cairo_status(canvas->cairo);
    cairo_destroy(canvas->cairo);
    cairo_surface_finish(canvas->surface);
    if (status == CAIRO_STATUS_SUCCESS) status = cairo_surface_status(canvas->surface);
    cairo_surface_destroy(canvas->surface);
    pango_font_description_free(canvas->font);
    g_object_unref(canvas->layout);
    g_free(canvas);
    return status == CAIRO_STATUS_SUCCESS ? NULL : cairo_status_to_string(status);
}
