import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';

export interface Column<Row> {
  readonly title: string;
  readonly cell: (row: Row) => ComponentChildren;
  /** Numbers are right-aligned. */
  readonly isNumber?: boolean;
  /** The argument for {@link TableSort.onSort}; without it the column cannot be sorted. */
  readonly sort?: string;
}

/** The order of a table. The first click on a column with numbers puts the highest first. */
export interface TableSort {
  readonly by: string;
  readonly isDescending: boolean;
  onSort(by: string, isDescending: boolean): void;
}

/** A list with columns. On a phone each row becomes a block. */
export function Table<Row>({
  label,
  columns,
  rows,
  keyOf,
  sort,
}: {
  /** Names the table for a screen reader. */
  readonly label: string;
  readonly columns: readonly Column<Row>[];
  readonly rows: readonly Row[];
  readonly keyOf: (row: Row) => string | number;
  readonly sort?: TableSort;
}) {
  return (
    <div class="table stacks">
      <table aria-label={label}>
        <thead>
          <tr>
            {columns.map((column) => (
              <Heading key={column.title} column={column} sort={sort} />
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={keyOf(row)}>
              {columns.map(({ title, cell, isNumber }) => (
                <td key={title} data-title={title} class={isNumber === true ? 'number' : undefined}>
                  <span>{cell(row)}</span>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Heading<Row>({ column, sort }: { readonly column: Column<Row>; readonly sort: TableSort | undefined }) {
  const { title, isNumber, sort: by } = column;
  const style = isNumber === true ? 'number' : undefined;
  if (sort === undefined || by === undefined) {
    return (
      <th scope="col" class={style}>
        {title}
      </th>
    );
  }
  const isSorted = sort.by === by;
  const order = sort.isDescending ? 'descending' : 'ascending';
  return (
    <th scope="col" class={style} aria-sort={isSorted ? order : 'none'}>
      <button
        type="button"
        class="plain"
        onClick={() => sort.onSort(by, isSorted ? !sort.isDescending : isNumber === true)}
      >
        {title}
        {isSorted && <span aria-hidden="true">{sort.isDescending ? ' ↓' : ' ↑'}</span>}
      </button>
    </th>
  );
}

/** Keeps the order that the user chooses; by name at first. */
export function useSort(): TableSort {
  const order = useSignal({ by: 'name', isDescending: false });
  return {
    ...order.value,
    onSort: (by, isDescending) => {
      order.value = { by, isDescending };
    },
  };
}
