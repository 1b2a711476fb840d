import { get } from './reads'

export const readPoints = (before?: number, rule?: string) => get('/api/points', { before, rule })

/** Where this device notes the last entry of a member's ledger that it has shown. */
export const pointsKey = (member: string) => `hub.points.${member}`
