import common from './common.zh'
import { keyOf } from './keyOf'

const features = import.meta.glob<Record<string, unknown>>('/src/{public,member}/**/first.zh.ts', {
  eager: true,
  import: 'default',
})

export default {
  ...common,
  ...Object.fromEntries(
    Object.entries(features).map(([path, words]) => [keyOf(path.split('/').at(-2)!), words]),
  ),
}
