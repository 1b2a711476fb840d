import type { Kind } from '@/member/cases/kinds'

export default { kind: 'noShow' } satisfies Kind
