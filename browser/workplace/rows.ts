/** Below this line, a table is YAML; see short_forms.ts. */
export const SHORT_FORMS_START = /^short_forms:/m;

/** The rows of a table in the folder `models`, with the words of each column. */
export function rowsOf(table: string): string[][][] {
  return table.split(SHORT_FORMS_START)[0].split('\n').filter(line => /^[^#]/.test(line))
    .map(line => line.split('|').map(column => column.match(/\S+/g) ?? []));
}
