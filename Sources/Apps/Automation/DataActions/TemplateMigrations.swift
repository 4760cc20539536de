import AppCore

/// Corrects the stored copies of a vendor's template. A part that a user has edited stays as it is.
enum TemplateMigrations {
    static let correction = ConfigurationCorrection<DataAction>("dataActions.templates", script: dynamicsPhoneSearch)

    /// Replaces the leading wildcards in the search by phone of Dynamics 365, which Dataverse throttles.
    private static let dynamicsPhoneSearch = #"""
        WITH filters AS (
            SELECT 'statecode eq 0 and (' || string_agg(
                    'contains(' || name || $$,'{{input.phone.phoneSpellings()[0].split('').join('%')}}')$$,
                    ' or ' ORDER BY place) || ')' AS throttled,
                'statecode eq 0 and ({{input.phone.phonePatterns().map(p, ['
                    || string_agg(quote_literal(name), ', ' ORDER BY place)
                    || $$].map(c, 'startswith(' + c + ",'" + p + "')").join(' or ')).join(' or ')}})$$ AS indexed
            FROM unnest(ARRAY['telephone1', 'telephone2', 'telephone3', 'mobilephone'])
                WITH ORDINALITY AS phones (name, place))
        UPDATE configuration SET document = jsonb_set(document::jsonb, '{rest,query}', (
            SELECT jsonb_agg(
                CASE WHEN parameter->>'value' = throttled
                    THEN (parameter - 'quoting') || jsonb_build_object('value', indexed) ELSE parameter END
                ORDER BY place)
            FROM jsonb_array_elements(document::jsonb->'rest'->'query') WITH ORDINALITY AS parameters (parameter, place)
        ))::json
        FROM filters
        WHERE kind = 'data-actions' AND strpos(document::text, throttled) > 0
            AND document->'rest'->'query'->0 IS NOT NULL
        """#
}
