import { get, post } from '@/shared/api/http'

export type {
  ClubBranchView as ClubBranch,
  ClubLinksView as ClubLinks,
  LinkedClub as Club,
} from '@/shared/api/schema'

export const readClubs = (id: string) => get('/api/nodes/{id}/clubs', { id })
export const linkClub = (branch: string, club: string) =>
  post('/api/nodes/{id}/clubs', { club }, { id: branch })
export const unlinkClub = (branch: string, club: string) =>
  post('/api/nodes/{id}/clubs/end', { club }, { id: branch })
