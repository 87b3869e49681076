// The modules of the drawing that need no browser, with the shipped scenarios and the schema.
import {readFileSync, readdirSync} from 'node:fs';
import {createRequire} from 'node:module';
import {fileURLToPath} from 'node:url';

export const root = fileURLToPath(new URL('../../', import.meta.url));
const {outputFiles: [bundle]} = createRequire(`${root}build/node/package.json`)('esbuild').buildSync({
  stdin: {
    contents: ['actions', 'deeds', 'design', 'draft', 'loops', 'meanings', 'replacing', 'replies', 'trials', 'values',
      ...['common_names', 'edits', 'rows', 'schema', 'short_forms'].map(name => `../workplace/${name}`)]
      .map(name => `export * from './${name}.ts';`).join(''),
    resolveDir: `${root}browser/drawing`,
  },
  nodePaths: [`${root}build/node/node_modules`], bundle: true, format: 'esm', write: false,
  define: {KIND_SHAPES: '{"cache": "pill", "clients": "people"}'},
  footer: {js: '//# sourceURL=drawing.js'},
});
export const page = await import(`data:text/javascript;base64,${Buffer.from(bundle.contents).toString('base64')}`);

export const SHIPPED = Object.fromEntries(readdirSync(`${root}scenarios`, {recursive: true})
  .filter(path => path.endsWith('.yaml')).map(path => [path, readFileSync(`${root}scenarios/${path}`, 'utf8')]));

export const SCHEMA = JSON.parse(readFileSync(`${root}scenarios/napkin.schema.json`, 'utf8'));
