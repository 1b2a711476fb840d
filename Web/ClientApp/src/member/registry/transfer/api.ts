import { get, post } from '@/shared/api/http'
import type {
  AdvanceTransfer,
  AnswerInvitation,
  RequestCard,
  BeginTransfer,
  BeginUnit,
  ContactField,
  OutreachMethod,
  PaperSlot,
  TransferReason,
} from '@/shared/api/schema'
import type { Relation } from '@/shared/api/wire'

/** Transfers and activity cards. */
export type {
  Card,
  CardPageView as CardPage,
  OutreachMethod,
  OwnTransfersView as OwnTransfers,
  PaperSlot as Slot,
  PocketLetter,
  PocketLine,
  PocketView as Pocket,
  Transfer,
  TransferKind,
  TransferPageView as TransferPage,
  TransferPaper as Paper,
  TransferReason,
  TransferState,
  TransferStep,
  TransferTarget as Target,
  TransferTurn as Turn,
  UnitPreviewView as UnitPreview,
} from '@/shared/api/schema'
export const REASONS: TransferReason[] = ['work', 'study', 'residence', 'retirement', 'other']
export const SLOTS: PaperSlot[] = ['branchProof', 'committeeLetter', 'duesProof', 'other']
/** What the form asks beside the reason, in this order. The compiler says which one is missing. */
export const CONTACT = Object.keys({ phone: 0, address: 0 } satisfies Record<
  ContactField,
  0
>) as ContactField[]
export const WAYS: OutreachMethod[] = ['visit', 'call', 'message']
export type PocketRelation = Extract<Relation, 'pocket' | 'temporaryLetter' | 'unknown'>

export const readOwnTransfers = () => get('/api/transfers')
export const readTransferDesk = (all: boolean) => get('/api/transfers/desk', { all: all || '' })
export const readTransfer = (id: string) => get('/api/transfers/{id}', { id })
export const readMoved = (id: string) => get('/api/transfers/{id}/members', { id })
export const findTargets = (q: string) => get('/api/transfers/targets', { q })
export const beginTransfer = (asked: BeginTransfer) => post('/api/transfers', asked)
export const sendTransfer = (id: string) => post('/api/transfers/{id}/submit', {}, { id })
export const advance = (id: string, asked: AdvanceTransfer) =>
  post('/api/transfers/{id}/advance', asked, { id })
export const giveBack = (id: string, why: string) => post('/api/transfers/{id}/return', { why }, { id })
export const withdraw = (id: string) => post('/api/transfers/{id}/withdraw', {}, { id })
export const putPaper = (id: string, slot: PaperSlot, media: string) =>
  post('/api/transfers/{id}/papers', { slot, media }, { id })
export const checkPaper = (id: string, slot: PaperSlot, accepted: boolean, why: string) =>
  post('/api/transfers/{id}/papers/check', { slot, accepted, why }, { id })
export const reachOut = (id: string, way: OutreachMethod, note: string) =>
  post('/api/transfers/{id}/outreach', { way, note }, { id })
export const readPocket = (node?: string) => get('/api/transfers/pocket', { node })
export const readPocketPeople = (node: string, relation?: PocketRelation, after?: string) =>
  get('/api/transfers/pocket/people', { node, relation, after })
export const noteOutreach = (member: string, way: OutreachMethod, note: string) =>
  post('/api/members/{id}/outreach', { way, note }, { id: member })
export const invite = (member: string, target?: string) =>
  post('/api/members/{id}/invitation', { target }, { id: member })
export const answerInvitation = (id: string, asked: AnswerInvitation) =>
  post('/api/me/invitations/{id}', asked, { id })
export const previewUnit = (source: string, target: string) => get('/api/transfers/units', { source, target })
export const beginUnit = (asked: BeginUnit) => post('/api/transfers/units', asked)

export const readCards = () => get('/api/cards')
export const readCard = (id: string) => get('/api/cards/{id}', { id })
export const askCard = (asked: RequestCard) => post('/api/cards', asked)
export const giveCard = (id: string) => post('/api/cards/{id}/give', {}, { id })
export const endCard = (id: string, why: string) => post('/api/cards/{id}/end', { why }, { id })
