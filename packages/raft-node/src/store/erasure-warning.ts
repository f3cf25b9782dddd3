import type { ReportProblem } from '../errors/report-problem.ts';
import type { Rows } from './rows.ts';
import type { DefinedTable } from './table.ts';

/**
 * Warns once for each table when `set` erases a field that its schema does not know. The field can be neither kept nor
 * protected, because the same calls are the way to purge a field that a new version has removed.
 */
export class ErasureWarning {
  readonly #report: ReportProblem;
  readonly #warned = new Set<string>();

  constructor(report: ReportProblem) {
    this.#report = report;
  }

  beforeSet(table: DefinedTable, key: string, rows: Rows): void {
    const field = this.#warned.has(table.name) ? undefined : table.hiddenField(key, rows);
    if (field === undefined) return;
    this.#warned.add(table.name);
    const problem = `set erases the field "${field}" of a row of table "${table.name}", because the schema strips it`;
    const remedy = 'if another version uses that field, keep unknown fields, as z.looseObject does';
    this.#report('warn', `${problem}; ${remedy}`, { code: 'SB_STORE_FIELD_ERASED' });
  }
}
