import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import vue from '@vitejs/plugin-vue'
import { minify } from 'terser'
import { build, runnerImport, type Plugin } from 'vite'
import { defineConfig } from 'vitest/config'
import { splitOffIds } from './scripts/commandIds.mjs'
import { withSlashes } from './scripts/files.mjs'
import { floor } from './scripts/floor/plugin.ts'
import { SCRIPT_TARGET } from './scripts/floor/targets.ts'
import { guides } from './scripts/guides.ts'
import { namespaces } from './scripts/namespaces.ts'
import { roomPage } from './scripts/roomPage.ts'

/** What only officers and operators load: these chunks carry a prefix, by which the service worker leaves them out. */
const OFFICERS = /\/src\/(officer|admin)\/|node_modules\/(echarts|zrender)\//
/** Members' pages that come when somebody goes there, and are of no use without the network. The worker leaves them out too. */
const LATER =
  /\/src\/later\/|\.md$|\/gatherings\/(voice|stage|groups|replay)\/(?!lazy|routes)|\/organisation\/demo\/(?!lazy)|node_modules\/(opus-decoder|libopus-wasm)\//
/** These belong to the page that collects them, whichever folder they lie in (`shared/featureTexts.ts`). */
const COLLECTED = /\/(audit|notices|deskLines)\.ts(\?|$)/

function prefixOf(files: string[]): string {
  const own = files.map(withSlashes).filter((it) => !COLLECTED.test(it))
  if (own.some((it) => OFFICERS.test(it))) return 'officer-'
  return own.some((it) => LATER.test(it)) ? 'later-' : ''
}

/** Rolldown may name a module with the system's separator. */
const matching = (pattern: RegExp) => (id: string) => pattern.test(withSlashes(id))

/** The start page runs `src/early.ts` as soon as it is there, instead of only loading it for the app. */
const runEarly: Plugin = {
  name: 'run-early',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle }) {
      const early = Object.values(bundle ?? {}).find((it) => it.name === 'early')
      // Last in the head, so that the style sheets it adds come after the app's own.
      const attrs = { type: 'module', async: true, crossorigin: true, src: `/${early?.fileName}` }
      return early ? [{ tag: 'script', attrs, injectTo: 'head' }] : html
    },
  },
}

/**
 * The start page carries the words that a new device begins with. That saves a round trip and two requests, and Today
 * can be read before the app is there.
 */
const CARRIED = ['shared/i18n/first.zh.ts', 'member/study/words.zh.ts']
const carryWords: Plugin = {
  name: 'carry-words',
  apply: 'build',
  async transformIndexHtml() {
    const words: Record<string, unknown> = {}
    for (const path of CARRIED) {
      const { module } = await runnerImport<{ default: unknown }>(`/src/${path}`)
      words[path.split('/').slice(-2).join('/')] = module.default
    }
    const children = JSON.stringify(words).replaceAll('&', '&amp;').replaceAll('<', '&lt;')
    return [{ tag: 'template', attrs: { id: 'words' }, children, injectTo: 'head' }]
  },
}

const EVERYBODYS = ['early', 'common', 'room', 'call', 'SignIn', 'Points', 'Me']
/** Terser finds another hundredth after Vite's minifier. It is slow, so it sees only what every member downloads. */
const minifyAgain: Plugin = {
  name: 'minify-again',
  apply: () => process.env.npm_lifecycle_event !== 'build:quick',
  generateBundle: {
    order: 'post',
    async handler({ format }, bundle) {
      for (const it of Object.values(bundle)) {
        if (it.type !== 'chunk' || !(it.isEntry || EVERYBODYS.includes(it.name))) continue
        it.code = (await minify(it.code, { ecma: 2020, module: format === 'es' })).code!
      }
    },
  },
}

/** Builds `worker.js` last, because it lists the files of the client. */
const serviceWorker: Plugin = {
  name: 'service-worker',
  async writeBundle({ dir }, bundle) {
    // These have a hash in their names.
    const assets = Object.keys(bundle).filter((it) =>
      /^assets\/(?!officer-|later-|old-|notice-).*\.(js|css)$/.test(it),
    )
    const old = Object.keys(bundle).filter((it) => it.startsWith('assets/old-'))
    const others = ['index.html', 'icons/hub.svg', 'manifest.webmanifest'].map((url) => ({
      url,
      revision: hash('sha256', readFileSync(`${dir}/${url}`)).slice(0, 16),
    }))
    await build({
      configFile: false,
      publicDir: false,
      logLevel: 'warn',
      plugins: [minifyAgain],
      define: {
        __KEPT_FILES__: JSON.stringify([...others, ...assets.sort()]),
        __OLD_FILES__: JSON.stringify(old),
      },
      build: {
        target: SCRIPT_TARGET,
        outDir: dir,
        emptyOutDir: false,
        rolldownOptions: { input: 'worker.js', output: { format: 'iife', entryFileNames: 'sw.js' } },
      },
    })
  },
}

const alias = { '@': fileURLToPath(new URL('./src', import.meta.url)) }
const define = { __VUE_OPTIONS_API__: false, __VUE_PROD_DEVTOOLS__: false }

/** Builds the reporter's page apart, with every file below `/box/`: a shared file would be asked for at an address that is logged. */
const box: Plugin = {
  name: 'box',
  async writeBundle({ dir }) {
    await build({
      configFile: false,
      publicDir: false,
      logLevel: 'warn',
      plugins: [vue(), floor('box/index.html', 'box')],
      resolve: { alias },
      define,
      build: {
        outDir: dir,
        emptyOutDir: false,
        assetsDir: 'box',
        rolldownOptions: { input: 'box/index.html' },
      },
    })
  },
}

export default defineConfig({
  plugins: [
    guides,
    vue({ include: /\.(vue|md)$/ }),
    namespaces,
    runEarly,
    carryWords,
    floor('index.html', 'assets'),
    minifyAgain,
    roomPage,
    serviceWorker,
    box,
  ],
  // The guides lie outside this folder, where no `vue` is found.
  resolve: { alias, dedupe: ['vue'] },
  define: { ...define, __ID_PATHS__: JSON.stringify(splitOffIds().idPaths) },
  worker: { rolldownOptions: { output: { entryFileNames: 'assets/later-[hash:7].js' } } },
  build: {
    outDir: '../wwwroot',
    emptyOutDir: true,
    manifest: true,
    // A browser that cannot preload loads a little later.
    modulePreload: { polyfill: false },
    // scripts/compress.mjs reports what matters.
    reportCompressedSize: false,
    // A font or picture inside a style sheet would need a wider policy than 'self'.
    assetsInlineLimit: 0,
    rolldownOptions: {
      output: {
        // Few chunks for what every member needs, in the order of need: small ones cost a round trip each and compress
        // badly. A group also takes what its files import, unless an earlier group has.
        codeSplitting: {
          groups: [
            { name: 'early', test: matching(/\/src\/early\.ts|vite\/preload-helper/) },
            { name: 'shell', tags: ['$initial'] },
            {
              name: 'common',
              test: matching(/\/src\/shared\/(?!pages\/|places\/|.*\.(zh|en)\.ts)/),
            },
            { name: 'room', test: matching(/\/src\/member\/gatherings\/room\/Room\.vue/) },
            { name: 'cards', test: matching(/\/src\/member\/(now\/cards\.ts|dues\/DuesCard\.vue)/) },
            // The rest of the way to sound (`scripts/roomPage.ts`). A room opens without waiting for it.
            {
              name: 'call',
              test: matching(/\/gatherings\/(voice\/(Call\.vue|words\.zh\.ts)|room\/ActionsSheet\.vue)/),
            },
          ],
        },
        // Short hashes only: the start page and the worker list hundreds of files, and every member downloads both.
        chunkFileNames: (chunk) =>
          `assets/${chunk.name === 'call' ? '' : prefixOf(chunk.moduleIds)}[hash:7].js`,
        assetFileNames: (asset) => `assets/${prefixOf(asset.originalFileNames)}[hash:6][extname]`,
      },
    },
  },
  server: {
    fs: { allow: ['.', '../../docs'] },
    proxy: {
      '/api': { target: process.env.HUB_ORIGIN ?? 'http://127.0.0.1:5080' },
      '/hub': { target: process.env.HUB_ORIGIN ?? 'http://127.0.0.1:5080', ws: true },
    },
  },
  test: {
    environment: 'happy-dom',
    isolate: false,
    include: ['tests/**/*.test.ts'],
    setupFiles: ['tests/timers.ts', 'tests/language.ts', 'tests/commands.ts'],
    // For hangs only: the first test that needs a file waits until it is compiled.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})
