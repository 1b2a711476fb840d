import { hash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import vue from '@vitejs/plugin-vue'
import { build, type Plugin } from 'vite'
import { defineConfig } from 'vitest/config'

/** What only officers and operators load: these chunks carry a prefix, by which the service worker leaves them out. */
const OFFICERS = /\/src\/(officer|admin)\/|node_modules\/(echarts|zrender)\//
/** Members' pages that come when somebody goes there, and are of no use without the network. The worker leaves them out too. */
const LATER = /\/src\/(activities|services)\//
const prefixOf = (files: string[]) =>
  files.some((it) => OFFICERS.test(it)) ? 'officer-' : files.some((it) => LATER.test(it)) ? 'later-' : ''

/**
 * The live connection logs nothing (`LogLevel.None`) and speaks over WebSockets alone, so that SignalR's texts for the
 * console and its other transports need not be downloaded.
 */
const leanSignalR = {
  name: 'lean-signalr',
  transform(code: string, id: string) {
    if (!id.includes('/@microsoft/signalr/')) return undefined
    const transport = /(LongPolling|ServerSentEvents)Transport\.js$/.exec(id)?.[1]
    if (transport) return { code: `export class ${transport}Transport {}`, map: null }
    return { code: code.replace(/this\._logger\.log\(LogLevel\.\w+, .*\);(?=\r?$)/gm, 'void 0;'), map: null }
  },
}

/** Builds `worker.js` last, because it lists the files of the client. */
const serviceWorker: Plugin = {
  name: 'service-worker',
  async writeBundle({ dir }, bundle) {
    // These have a hash in their names.
    const assets = Object.keys(bundle).filter((it) => /^assets\/(?!officer-|later-).*\.(js|css)$/.test(it))
    const others = ['index.html', 'icons/hub.svg', 'manifest.webmanifest'].map((url) => ({
      url,
      revision: hash('sha256', readFileSync(`${dir}/${url}`)).slice(0, 16),
    }))
    await build({
      configFile: false,
      publicDir: false,
      logLevel: 'warn',
      define: { __KEPT_FILES__: JSON.stringify([...others, ...assets.sort()]) },
      build: {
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
      plugins: [vue()],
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
  plugins: [vue(), leanSignalR, serviceWorker, box],
  resolve: { alias },
  define,
  build: {
    outDir: '../wwwroot',
    emptyOutDir: true,
    manifest: true,
    // scripts/compress.mjs reports what matters.
    reportCompressedSize: false,
    // A font or picture inside a style sheet would need a wider policy than 'self'.
    assetsInlineLimit: 0,
    rolldownOptions: {
      output: {
        // Few chunks for what every member needs: small ones cost a round trip each and compress badly.
        codeSplitting: {
          groups: [
            {
              name: 'vendor',
              test: /node_modules\/(?!echarts|zrender|tslib|qrcode-generator|idb-keyval|fft\.js|mp4-muxer|@simplewebauthn)/,
            },
            { name: 'common', test: /\/src\/shared\/(?!pages\/|.*\.(zh|en)\.ts)/ },
          ],
        },
        // Short hashes only: the start page and the worker list hundreds of files, and every member downloads both.
        chunkFileNames: (chunk) => `assets/${prefixOf(chunk.moduleIds)}[hash:7].js`,
        assetFileNames: (asset) => `assets/${prefixOf(asset.originalFileNames)}[hash:7][extname]`,
      },
    },
  },
  server: {
    proxy: {
      '/api': { target: process.env.HUB_ORIGIN ?? 'http://127.0.0.1:8080' },
      '/hub': { target: process.env.HUB_ORIGIN ?? 'http://127.0.0.1:8080', ws: true },
    },
  },
  test: {
    environment: 'happy-dom',
    isolate: false,
    include: ['tests/**/*.test.ts'],
    setupFiles: ['tests/timers.ts'],
  },
})
