import { h, type FunctionalComponent, type VNode } from 'vue'
import { mediaPath } from '@/shared/api/media'
import './prose.css'
import { blocksOf, runsOf, type Block } from './prose'

const line = (text: string) =>
  runsOf(text).map((it) =>
    it.url
      ? h(
          'a',
          {
            class: 'link',
            href: `/leave?to=${encodeURIComponent(it.url)}`,
            target: '_blank',
            rel: 'noopener noreferrer',
          },
          it.text,
        )
      : it.strong
        ? h('strong', it.text)
        : it.footnote
          ? h('sup', it.text)
          : it.text,
  )
const TAGS = { title: 'h2', subtitle: 'h3', quote: 'blockquote', text: 'p' } as const

function draw(it: Block): VNode {
  // With its size known, a picture has its place before it arrives.
  if (it.kind === 'picture')
    return h('img', {
      loading: 'lazy',
      width: it.width,
      height: it.height,
      alt: it.alt,
      src: mediaPath(it.id),
    })
  if (it.kind === 'footnote') return h('p', { class: 'footnote' }, line(it.text))
  if (it.kind === 'list')
    return h(
      'ul',
      it.items.map((item) => h('li', line(item))),
    )
  if (it.kind === 'table')
    return h('div', { class: 'table', tabindex: 0 }, [
      h('table', [
        h(
          'thead',
          h(
            'tr',
            it.head.map((cell) => h('th', { scope: 'col' }, line(cell))),
          ),
        ),
        h(
          'tbody',
          it.rows.map((row) =>
            h(
              'tr',
              row.map((cell) => h('td', line(cell))),
            ),
          ),
        ),
      ]),
    ])
  return h(TAGS[it.kind], it.indent ? { style: { marginLeft: `${it.indent}em` } } : {}, line(it.text))
}

/** A text of the study pages. Links lead over the page that says whose site it is. */
export const ProseText: FunctionalComponent<{ text: string }> = ({ text }) =>
  h('div', { class: 'prose' }, blocksOf(text).map(draw))
ProseText.props = ['text']
