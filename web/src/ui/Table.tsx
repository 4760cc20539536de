import type { ReactNode } from "react";
import { Link } from "../router";
import "./Table.css";

export interface Column<Row> {
  header: string;
  cell: (row: Row) => ReactNode;
  /** Left out at phone width. */
  secondary?: boolean;
  /** Takes about twice the width of the other columns. */
  wide?: boolean;
}

interface TableProps<Row> {
  label: string;
  columns: readonly Column<Row>[];
  rows: readonly Row[];
  /** Makes the first cell a link, and the whole row its click target. */
  link?: (row: Row) => string;
}

export function Table<Row extends { id: string }>({ label, columns, rows, link }: TableProps<Row>) {
  return (
    <table className="ui-table" aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ header, secondary, wide }) => (
            <th key={header} scope="col" data-secondary={secondary} data-wide={wide}>
              {header}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr key={row.id}>
            {columns.map(({ header, cell, secondary }, index) => (
              <td key={header} data-secondary={secondary}>
                {index === 0 && link ? (
                  <Link className="ui-table-link" to={link(row)}>
                    {cell(row)}
                  </Link>
                ) : (
                  cell(row)
                )}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
