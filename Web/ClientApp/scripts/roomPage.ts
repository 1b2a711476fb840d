import { readFileSync } from 'node:fs'
import type { Plugin, Rolldown } from 'vite'

/** The groups of `vite.config.ts` that lead from a link to sound. */
const GROUPS = ['room', 'call']

/**
 * Makes `room.html`, with which the hub answers a room's link. Thousands open it at once, and each request counts: so it is
 * the start page, but names the room's scripts, and carries the styles, the icon and the gate for old browsers within itself.
 */
export const roomPage: Plugin = {
  name: 'room-page',
  apply: 'build',
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      // A browser hashes what is inline with its line breaks made plain.
      const text = (name: string): string =>
        String((bundle[name] as Rolldown.OutputAsset).source).replaceAll('\r', '')
      let page = text('index.html')
      function replace(tag: RegExp, by: (file: string) => string): void {
        if (!tag.test(page)) throw new Error(`The start page has no ${tag}`)
        page = page.replace(tag, (_, file: string) => by(file))
      }

      const chunks = chunksOf(bundle)
      const sheets = chunks.flatMap((it) => [...(it.viteMetadata?.importedCss ?? [])])
      const links = [
        ...chunks
          .filter((it) => !page.includes(it.fileName))
          .map((it) => `<link rel="modulepreload" crossorigin href="/${it.fileName}">`),
        // Vite loads a script's styles unless the page links them, and a browser does not fetch these.
        ...sheets.map((it) => `<link rel="stylesheet" disabled href="/${it}">`),
      ]
      replace(
        /<link rel="stylesheet"[^>]*>/,
        () => `${links.join('')}<style>${sheets.map(text).join('')}</style>`,
      )
      replace(
        /<script src="\/(assets\/gate-[^"]+)"><\/script>/,
        (gate) => `<script>${text(gate).replaceAll('</', '<\\/')}</script>`,
      )
      replace(
        /\/(icons\/hub\.svg)/,
        (icon) => `data:image/svg+xml,${encodeURIComponent(readFileSync(`public/${icon}`, 'utf8'))}`,
      )
      // `crowd.ts` puts these back. Chromium would fetch the manifest and an icon before the room has its sound.
      replace(
        /(<link rel="apple-touch-icon"[^>]*>\s*<link rel="manifest"[^>]*>)/,
        (tags) => `<template id="install">${tags}</template>`,
      )
      this.emitFile({ type: 'asset', fileName: 'room.html', source: page })
    },
  },
}

/** Each after those that it imports, which is the order of their styles. */
function chunksOf(bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] {
  const all = Object.values(bundle).filter((it) => it.type === 'chunk')
  const seen = new Set<Rolldown.OutputChunk>()
  function visit(chunk: Rolldown.OutputChunk): Rolldown.OutputChunk[] {
    if (seen.has(chunk)) return []
    seen.add(chunk)
    return [...chunk.imports.flatMap((it) => visit(bundle[it] as Rolldown.OutputChunk)), chunk]
  }
  return ['index', ...GROUPS].flatMap((name) =>
    visit(all.find((it) => (name === 'index' ? it.isEntry : it.name === name))!),
  )
}
