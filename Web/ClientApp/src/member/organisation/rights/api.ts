import { get, post } from '@/shared/api/http'
import type {
  AcceptDeclaration,
  AnswerDeclaration,
  Appoint,
  Declare,
  EndOffice,
  PrivacyView,
  SetVotePolicy,
  TakeStep,
} from '@/shared/api/schema'

export type {
  Audience,
  Declare as Declared,
  DeclarationLine,
  DeclarationStatus,
  DeskNodeView as DeskNode,
  DevelopmentBoardView as DevelopmentBoard,
  DevelopmentFileView as DevelopmentFile,
  DevelopmentLine,
  DevelopmentStep as Step,
  FoundCardView as PlaceCard,
  FoundPageView as FoundPage,
  FoundView as Found,
  MemberLine,
  MembershipKind as Place,
  OfficeLine,
  OfficesView as Offices,
  OwnRightsView as OwnRights,
  OwnTermView as Term,
  PlaceRightsView as PlaceRights,
  PrivacyView as Privacy,
  TreeCounty as County,
  VotePolicyView as VotePolicy,
} from '@/shared/api/schema'

export const readRights = () => get('/api/me/rights')
export const readOwnDevelopment = () => get('/api/me/development')
export const readPrivacy = () => get('/api/me/privacy')
export const savePrivacy = (it: PrivacyView) => post('/api/me/privacy', it)

export const readDeskNodes = () => get('/api/desk/nodes')
export const readOffices = (id: string) => get('/api/nodes/{id}/offices', { id })
export const readDueOffices = () => get('/api/offices/due')
export const appoint = (id: string, body: Appoint) => post('/api/nodes/{id}/offices', body, { id })
export const endOffice = (id: string, body: EndOffice) => post('/api/nodes/{id}/offices/end', body, { id })
export const findMembers = (
  id: string,
  q: string,
  after?: string,
  sharedPhone?: boolean,
  notJoined?: boolean,
) => get('/api/nodes/{id}/members', { id, q, after, sharedPhone, notJoined })
export const readVotePolicy = (id: string) => get('/api/nodes/{id}/vote-policy', { id })
export const setVotePolicy = (id: string, body: SetVotePolicy) =>
  post('/api/nodes/{id}/vote-policy', body, { id })

export const readBoard = (id: string) => get('/api/nodes/{id}/development', { id })
/** Puts a new sign-in code in the place of the member's password. */
export const giveCode = (id: string) => post('/api/members/{id}/code', {}, { id })
export const readFile = (id: string) => get('/api/members/{id}/development', { id })
export const takeStep = (id: string, body: TakeStep) => post('/api/members/{id}/development', body, { id })

export const find = (kind: string, q: string, region: string, after?: string) =>
  get('/api/find', { kind, q, region, after })
export const readPlace = (id: string) => get('/api/find/{id}', { id })

export const readCounties = () => get('/api/declarations/places')
export const declare = (body: Declare) => post('/api/declarations', body)
export const readStatus = (receipt: string) => post('/api/declarations/status', { receipt })
export const readOwnDeclaration = async () => (await get('/api/me/declaration')).declaration
export const readDeclarations = () => get('/api/declarations')
export const acceptDeclaration = (id: string, body: AcceptDeclaration) =>
  post('/api/declarations/{id}/accept', body, { id })
export const answerDeclaration = (id: string, body: AnswerDeclaration) =>
  post('/api/declarations/{id}/answer', body, { id })

/** What a person without a session keeps: 100 random bits that only this device has ever seen. */
export function newReceipt(): string {
  const signs = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'
  const bytes = crypto.getRandomValues(new Uint8Array(20))
  const all = [...bytes].map((it) => signs[it & 31]).join('')
  return all.replace(/(.{5})(?=.)/g, '$1-')
}
