import { type Asked, get, post } from '@/shared/api/http'
import type { FoundVirtual, PublishText } from '@/shared/api/schema'

/** Virtual branches and groups for organisational life. */
export type {
  County,
  ElectionView as Election,
  FoundVirtual as Founding,
  JoinRequest,
  OwnVirtual,
  PublishText as NewText,
  RegisterLineView as RegisterLine,
  SignedText,
  TextVersionsView as TextVersions,
  VirtualMember,
  VirtualState,
  VirtualSummary as Supervised,
  VirtualView,
} from '@/shared/api/schema'
export type VirtualKind = 'virtual' | 'lifeGroup'

export const readOwn = () => get('/api/virtual-branches')
export const readTexts = () => get('/api/virtual-branches/texts')
export const readVersions = () => get('/api/virtual-branches/texts/versions')
/** Its number is the last one and one more, so that sent twice it is published once. */
export const publishText = (text: PublishText) => post('/api/virtual-branches/texts', text)
export const readCounties = (q?: string) => get('/api/virtual-branches/counties', { q })
export const readVirtual = (id: string) => get('/api/virtual-branches/{id}', { id })
export const readRequests = (id: string) => get('/api/virtual-branches/{id}/requests', { id })
export const readMembers = (id: string, q?: string, after?: string) =>
  get('/api/virtual-branches/{id}/members', { id, q, after })
export const readRegister = (q?: string, after?: string) => get('/api/register', { q, after })
export const readGroups = (q?: string, after?: string) => get('/api/life-groups', { q, after })
export const readSupervised = (queue: boolean, q?: string, after?: string) =>
  get('/api/virtual-branches/supervised', { queue: queue || '', q, after })
export const found = (kind: VirtualKind, founding: FoundVirtual) =>
  post(kind === 'virtual' ? '/api/virtual-branches' : '/api/life-groups', founding)

export type VirtualVerb =
  | 'join'
  | 'take-back'
  | 'answer'
  | 'leave'
  | 'sign'
  | 'settings'
  | 'offer'
  | 'accept'
  | 'stand'
  | 'vote'
  | 'county'
  | 'suspend'
  | 'resume'
  | 'dissolve'
type Command<V extends VirtualVerb> = Asked<`/api/virtual-branches/{id}/${V}`>
export type Wish<V extends VirtualVerb> = V extends VirtualVerb ? Command<V> : never
export type Run = <V extends VirtualVerb>(verb: V, wish?: Wish<V>) => Promise<void>
export const act = <V extends VirtualVerb>(id: string, verb: V, wish?: Wish<V>) =>
  post(`/api/virtual-branches/{id}/${verb as VirtualVerb}`, { ...wish } as Command<VirtualVerb>, { id })

export const isOutside = (id: string) => id.startsWith('v-') || id.startsWith('l-')
