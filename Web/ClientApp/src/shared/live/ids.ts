/** 128 random bits as 22 base64url characters. */
export function randomId(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(16))
  return btoa(String.fromCharCode(...bytes))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
    .replaceAll('=', '')
}

/** Names one command: sent again after a lost answer, it is still the same. */
export const requestId = () => `r-${randomId()}`

/** Chosen by the device, so that a question sent twice opens one thread. */
export const consultationId = () => `q-${randomId()}`
export const isConsultation = (id: string) => id.startsWith('q-')

/** The chat of a branch or group follows from its node. */
export const chatOf = (node: string) => `chat-${node}`
export const isChat = (id: string) => id.startsWith('chat-')

/** The gathering that a discussion group belongs to; undefined for any other room. */
export const hallOf = (id: string): string | undefined => /^grp-(.+)-\d+-\d+$/.exec(id)?.[1]
/** Drafts for a gathering's groups are kept in one place, where the hall finds them afterwards. */
export const groupPlace = (hall: string): string => `grp-${hall}`
export const isTransfer = (id: string) => id.startsWith('t-')

/** Chosen by the device, so that an item saved twice is one item. */
export const studyId = () => `s-${randomId()}`
export const isStudy = (id: string) => id.startsWith('s-')
export const isTopic = (id: string) => id.startsWith('tp-')
/** Where something was said: in a gathering, in a lesson, in the forum, or below a study item. */
export const talkPath = (id: string) =>
  `/${isStudy(id) ? 'study' : id.startsWith('y-') ? 'study/lessons' : isTopic(id) ? 'services/forum' : 'room'}/${hallOf(id) ?? id}`

/** The room, class or other place that the id of a notice begins with. */
export const placeOf = (id: string) => id.split('/')[0]!
