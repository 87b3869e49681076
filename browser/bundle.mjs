// Bundles a front end with its libraries: node bundle.mjs PACKAGES ENTRY OUTPUT
// PACKAGES is the folder that has node_modules. Writes OUTPUT.js and OUTPUT.css, both ready to stand inside a page.
// The script begins with the licence of each library in it.
import {readFileSync, readdirSync, writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {join, resolve} from 'node:path';

const [packages, entry, output] = process.argv.slice(2).map(path => resolve(path));
const modules = join(packages, 'node_modules');
const esbuild = createRequire(join(packages, 'package.json'))('esbuild');

function noticeOf(name) {
  const file = readdirSync(join(modules, name)).find(one => /^licen[cs]e/i.test(one));
  if (!file) throw new Error(`the package ${name} has no licence file`);
  return `${name}\n\n${readFileSync(join(modules, name, file), 'utf8').replaceAll('\r', '').trim()}`;
}

// A library may contain the libraries that it depends on.
function withDependencies(names) {
  const all = new Set(names);
  for (const name of all) {
    const {dependencies = {}} = JSON.parse(readFileSync(join(modules, name, 'package.json'), 'utf8'));
    Object.keys(dependencies).forEach(one => all.add(one));
  }
  return [...all].sort();
}

// A kind gets the shape of the first of these keys that it has, so a new kind needs no entry.
const SHAPES_BY_KEY = {arrivals: 'people', on: 'stack', consumers: 'pipe', watch: 'note', disk: 'cylinder',
  objects: 'cylinder', promise: 'note', to: 'hexagon', warm: 'pill', replicas: 'stack'};

function shapesOfKinds() {
  const {definitions} = JSON.parse(readFileSync(new URL('../scenarios/napkin.schema.json', import.meta.url), 'utf8'));
  const kinds = Object.entries(definitions).filter(([name, one]) => name === `kind_${one.properties?.kind?.const}`);
  return Object.fromEntries(kinds.map(([, {properties}]) =>
    [properties.kind.const, Object.entries(SHAPES_BY_KEY).find(([key]) => key in properties)?.[1]]));
}

const built = await esbuild.build({
  entryPoints: [entry],
  outfile: `${output}.js`,
  nodePaths: [modules],
  define: {KIND_SHAPES: JSON.stringify(shapesOfKinds())},
  bundle: true,
  minify: true,
  format: 'iife',
  target: 'es2022',
  legalComments: 'none',
  metafile: true,
  write: false,
}).catch(() => process.exit(1));  // esbuild has printed the mistakes

const libraries = Object.keys(built.metafile.inputs)
  .flatMap(path => path.match(/node_modules\/((?:@[^/]+\/)?[^/]+)/)?.[1] ?? []);
const notices = withDependencies(libraries).map(noticeOf).join('\n\n')
  .replaceAll('*/', '* /').replace(/<(?=[/!])/g, '< ');
const textOf = suffix => built.outputFiles.find(file => file.path.endsWith(suffix))?.text ?? '';
// Strings of libraries may have control characters, which a terminal would obey when it shows the page.
const script = textOf('.js')
  .replace(/(?!\n)\p{Cc}/gu, control => `\\x${control.charCodeAt(0).toString(16).padStart(2, '0')}`);
writeFileSync(`${output}.js`, `/*! This script contains these libraries.\n\n${notices}\n*/\n${script}`);
writeFileSync(`${output}.css`, textOf('.css'));
