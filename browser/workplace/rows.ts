/** The rows of a table in the folder `models`, with the words of each column. */
export function rowsOf(table: string): string[][][] {
  return table.split('\n').filter(line => /^[^#]/.test(line))
    .map(line => line.split('|').map(column => column.match(/\S+/g) ?? []));
}
