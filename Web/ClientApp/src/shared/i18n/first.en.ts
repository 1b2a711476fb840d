import common from './common.en'
import { keyOf } from './keyOf'

const features = import.meta.glob<Record<string, unknown>>('/src/{public,member}/**/first.en.ts', {
  eager: true,
  import: 'default',
})

export default {
  ...common,
  ...Object.fromEntries(
    Object.entries(features).map(([path, words]) => [keyOf(path.split('/').at(-2)!), words]),
  ),
}
